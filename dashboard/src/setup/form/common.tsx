// Fields and checks that several forms share.
import { api, ApiError } from "../../api/client";
import { useResource } from "../../api/resource";
import { useSession } from "../../api/session";
import type { List } from "../../api/types";
import { href, path } from "../../lib/router";
import { type Field, invalid } from "./fields";

/** The tenant field with suggestions; none if the session has one tenant. */
export function useTenantField(wanted = true): Field[] {
  const shown = !useSession().tenant && wanted;
  const tenants = useResource<List<{ id: string }>>(
    shown ? "/v1/tenants?limit=100" : null,
  );
  const field: Field = {
    name: "tenant",
    label: "Tenant",
    required: true,
    half: true,
    hint: (
      <>
        One of your <a href={href("/tenants")}>tenants</a>.
      </>
    ),
    suggestions: tenants.data?.data.map(({ id }) => id) ?? [],
  };
  return shown ? [field] : [];
}

export const graceField: Field = {
  name: "grace_seconds",
  label: "Keep the old one working",
  kind: "number",
  options: {
    0: "Not at all (it has leaked)",
    3600: "For 1 hour",
    86400: "For 24 hours",
    604800: "For 7 days",
    2592000: "For 30 days",
  },
};

export const idRule = {
  pattern: /^(?!\.\.?$)[\w.:-]{1,256}$/,
  text: "Use up to 256 letters, digits and _ - . : but not just one or two dots.",
};

/**
 * The API path for a new resource whose id is in the field "id". PUT would
 * replace an existing one, so that is an error here.
 */
export async function unusedPath(
  list: string,
  typed = "",
  rule = idRule,
): Promise<string> {
  const id = typed.trim();
  if (!rule.pattern.test(id)) throw invalid("id", rule.text);
  const target = list + path`/${id}`;
  try {
    await api("GET", target);
  } catch (error) {
    if (error instanceof ApiError && error.status === 404) return target;
    throw error;
  }
  throw invalid("id", `${id} already exists.`);
}

export const ifMatch = (version: number): Record<string, string> => ({
  "if-match": `"${version}"`,
});
