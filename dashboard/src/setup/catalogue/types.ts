import { api } from "../../api/client";
import { type Resource, useLoader } from "../../api/resource";
import type { List } from "../../api/types";
import { withQuery } from "../../lib/router";

/** What a test request of a type sends. */
export interface Example {
  payload: unknown;
  source: "sample" | "examples" | "generated" | "approximate";
}

export interface EventType {
  name: string;
  /** Markdown. */
  description?: string;
  group?: string;
  deprecated?: boolean;
  hidden?: boolean;
  validate: "off" | "warn" | "reject";
  schema?: unknown;
  unchecked?: string[];
  sample?: unknown;
  example?: Example;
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

export const exampleNotes: Partial<Record<Example["source"], string>> = {
  generated: "The values are made up from the schema.",
  approximate:
    "The values are made up, and do not meet every rule of the schema.",
};

/** Twice what the server's limit of 1,000 types needs. */
const maxPages = 8;

async function loadTypes(signal: AbortSignal): Promise<EventType[]> {
  const types: EventType[] = [];
  let cursor: string | null = null;
  for (let n = 0; n < maxPages; n++) {
    const target: string = withQuery("/v1/event-types", { limit: 250, cursor });
    const page = await api<List<EventType>>("GET", target, { signal });
    types.push(...page.data);
    if (!page.has_more) break;
    cursor = page.next_cursor;
  }
  return types;
}

/** All types by name, without their schemas and samples. */
export const useCatalogue = (): Resource<EventType[]> =>
  useLoader("event-types", loadTypes);

/** The same, and empty until they are loaded. */
export const useEventTypes = (): EventType[] => useCatalogue().data ?? [];

const fold = (text: string) => text.normalize("NFKC").toLowerCase();

/** Those that have each word of `text` in their name, group or description. */
export function matchingTypes(types: EventType[], text: string): EventType[] {
  const wanted = fold(text).split(/\s+/).filter(Boolean);
  if (!wanted.length) return types;
  return types.filter(({ name, group = "", description = "" }) => {
    const searched = fold(`${name} ${group} ${description}`);
    return wanted.every((word) => searched.includes(word));
  });
}

/** Titles that differ only in case name one group. */
export const isSameGroup = (one: string, other: string): boolean =>
  fold(one) === fold(other);

/**
 * By title, which is spelled as in the group's first type. Types without a group
 * come last, under the title "".
 */
export function groupsOf(types: EventType[]): [string, EventType[]][] {
  const groups = new Map<string, [string, EventType[]]>();
  for (const type of types) {
    const title = type.group ?? "";
    const group = groups.get(fold(title));
    if (group) group[1].push(type);
    else groups.set(fold(title), [title, [type]]);
  }
  return [...groups.values()].sort(
    ([a], [b]) => Number(!a) - Number(!b) || a.localeCompare(b),
  );
}
