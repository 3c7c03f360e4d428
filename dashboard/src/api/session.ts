import { createContext } from "preact";
import { useContext } from "preact/hooks";

export type Scope = "ingest" | "read" | "manage" | "admin";

export interface Session {
  scopes: Scope[];
  tenant: string | null;
  tenant_name: string | null;
  portal: boolean;
  read_only: boolean;
  expires_at: string | null;
  /** The endpoint fields that a portal token may set. */
  endpoint_fields: string[] | null;
  /** Their values in the default profile. */
  endpoint_defaults?: object;
  branding: { name: string | null; color: string | null; logo: string | null };
}

export const SessionContext = createContext<Session | null>(null);

export function useSession(): Session {
  const session = useContext(SessionContext);
  if (!session) throw new Error("useSession needs a signed-in parent");
  return session;
}

/** Only decides what is shown. The server enforces the scope. */
export const can = (session: Session, scope: Scope): boolean =>
  session.scopes.includes(scope) && (scope === "read" || !session.read_only);

export const useCan = (scope: Scope): boolean => can(useSession(), scope);
