import { useResource } from "../../api/resource";
import { can, useSession } from "../../api/session";
import type { List } from "../../api/types";

export interface EventType {
  name: string;
  description?: string;
  validate: "off" | "warn" | "reject";
  schema?: unknown;
  unchecked?: string[];
  sample?: unknown;
  warnings?: { pointer: string; detail: string }[];
  managed: boolean;
  version: number;
  updated_at: string;
}

export const validationLabels = {
  off: "Not validated",
  warn: "Warn about invalid events",
  reject: "Reject invalid events",
};

/** The first 100 types, as suggestions. A form works without them. */
export const useEventTypes = (): EventType[] =>
  useResource<List<EventType>>("/v1/event-types?limit=100").data?.data ?? [];

/** Event types and tenants belong to the platform, not to one tenant. */
export function useManagesPlatform(): boolean {
  const session = useSession();
  return can(session, "manage") && !session.tenant;
}
