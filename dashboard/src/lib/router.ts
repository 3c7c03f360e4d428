// Routes and filters live in the URL fragment (#/events?type=x), which is never
// sent to a server or a proxy.
import type { ComponentType } from "preact";
import { Signal, useSignal } from "./signal";

export type Query = Record<string, string | number | null | undefined>;

export interface Route {
  /** `:id` matches one segment, which the page receives decoded. */
  path: string;
  page: ComponentType<{ id: string }>;
}

/** Appends the non-empty values as a query string. */
export function withQuery(path: string, query: Query = {}): string {
  const pairs = Object.entries(query)
    .filter(([, value]) => (value ?? "") !== "")
    .map(([name, value]) => `${name}=${encodeURIComponent(value ?? "")}`);
  return pairs.length ? `${path}?${pairs.join("&")}` : path;
}

/** A template tag that percent-encodes each value: path`/events/${id}`. */
export const path = (
  parts: TemplateStringsArray,
  ...values: string[]
): string => String.raw(parts, ...values.map(encodeURIComponent));

export const href = (to: string, query?: Query): string =>
  `#${withQuery(to, query)}`;

interface Location {
  path: string;
  query: Record<string, string | undefined>;
}

function readLocation(): Location {
  const [, route, search] = /^#?([^?]*)\??(.*)$/s.exec(location.hash) ?? [];
  return {
    path: route?.startsWith("/") ? route.replace(/(.)\/$/, "$1") : "/",
    query: Object.fromEntries(new URLSearchParams(search)),
  };
}

const current = new Signal(readLocation());
addEventListener("hashchange", () => (current.value = readLocation()));

export const useLocation = (): Location => useSignal(current);

export const currentPath = (): string => current.value.path;

export function navigate(to: string, query?: Query): void {
  history.pushState(null, "", href(to, query));
  current.value = readLocation();
}

/** Like navigate, without a history entry. */
export function redirect(to: string, query?: Query): void {
  history.replaceState(null, "", href(to, query));
  current.value = readLocation();
}

/** Changes some query parameters and returns to the first page of a list. */
export function setQuery(changes: Query): void {
  const { path, query } = current.value;
  navigate(path, { ...query, cursor: null, ...changes });
}

export function matchRoute(
  routes: Route[],
  to: string,
): { route: Route; id: string } | null {
  for (const route of routes) {
    const found = new RegExp(`^${route.path.replace(":id", "([^/]+)")}$`).exec(
      to,
    );
    if (!found) continue;
    try {
      return { route, id: decodeURIComponent(found[1] ?? "") };
    } catch {
      return null;
    }
  }
  return null;
}
