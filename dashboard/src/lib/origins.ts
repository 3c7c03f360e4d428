/** The sources of `frame-ancestors` in a Content-Security-Policy. */
export const frameAncestors = (policy: string): string[] =>
  (/(?:^|[;,])\s*frame-ancestors([^;,]*)/.exec(policy)?.[1] ?? "")
    .split(" ")
    .filter((source) => source.includes("://"));

function covers(source: string, origin: string): boolean {
  const [scheme = "", domain] = source.split("*");
  return domain === undefined
    ? source === origin
    : origin.startsWith(scheme) && origin.endsWith(domain);
}

/**
 * The origins to address a message for the parent window to. A wildcard cannot
 * be addressed, so it counts only if the browser names the `parent`'s origin.
 */
export function messageTargets(sources: string[], parent?: string): string[] {
  return parent && sources.some((source) => covers(source, parent))
    ? [parent]
    : sources.filter((source) => !source.includes("*"));
}
