import type { VNode } from "preact";
import { api } from "../../api/client";
import { useLoader } from "../../api/resource";
import type { List } from "../../api/types";
import { Notice } from "../../components/States";
import { withQuery } from "../../lib/router";
import { unknownTypes } from "../../lib/subscriptions";
import type { EventType } from "../catalogue/types";

const maxPages = 8;

/** Empty beyond 2,000 types, since a part could not show that one is missing. */
async function loadCatalogue(signal: AbortSignal): Promise<string[]> {
  const names: string[] = [];
  let cursor: string | null = null;
  for (let n = 0; n < maxPages; n++) {
    const target: string = withQuery("/v1/event-types", { limit: 250, cursor });
    const page = await api<List<EventType>>("GET", target, { signal });
    names.push(...page.data.map(({ name }) => name));
    if (!page.has_more) return names;
    cursor = page.next_cursor;
  }
  return [];
}

/** Warns about subscriptions that match nothing in the catalogue. */
export function UnknownTypes(props: {
  types: string[];
  tenant?: string;
}): VNode | null {
  const { types, tenant } = props;
  // Operational events, which the built-in tenant gets, are not catalogued.
  const checked = tenant !== "postrider" && types.some((type) => type !== "*");
  const catalogue = useLoader(checked ? "catalogue" : null, loadCatalogue);
  const unknown = unknownTypes(types, catalogue.data ?? []);
  if (!unknown.length) return null;
  return (
    <Notice tone="warn" title="Not in the catalogue of event types">
      {unknown.map(({ name, nearest }) => (
        <p key={name}>
          <code>{name}</code> matches no known type.
          {nearest && (
            <>
              {" "}
              Did you mean <code>{nearest}</code>?
            </>
          )}
        </p>
      ))}
    </Notice>
  );
}
