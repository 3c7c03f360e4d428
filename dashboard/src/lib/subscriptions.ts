// Finds subscriptions that match no event type of the catalogue.

export interface UnknownType {
  name: string;
  /** What was probably meant. */
  nearest?: string;
}

/** The type's name, and each pattern that matches it, such as `order.*`. */
const subscriptionsTo = (type: string): string[] => [
  type,
  ...[...type.matchAll(/[./:]/g)].map(
    ({ index }) => `${type.slice(0, index + 1)}*`,
  ),
];

/** The Levenshtein distance. */
function editDistance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, j) => j);
  for (let i = 0; i < one.length; i++) {
    const next = [i + 1];
    for (let j = 0; j < other.length; j++)
      next.push(
        Math.min(
          (row[j + 1] ?? 0) + 1,
          (next[j] ?? 0) + 1,
          (row[j] ?? 0) + (one[i] === other[j] ? 0 : 1),
        ),
      );
    row = next;
  }
  return row[other.length] ?? 0;
}

function commonPrefix(one: string, other: string): number {
  let length = 0;
  while (length < one.length && one[length] === other[length]) length++;
  return length;
}

/** Of equally distant names, the one that starts most like `name`. */
function nearestOf(name: string, known: Set<string>): string | undefined {
  if (known.has(`${name}.*`)) return `${name}.*`;
  let nearest: string | undefined;
  let limit = Math.max(2, Math.floor(name.length / 3));
  for (const candidate of known) {
    if (candidate.endsWith("*") !== name.endsWith("*")) continue;
    if (Math.abs(candidate.length - name.length) > limit) continue;
    const distance = editDistance(name.toLowerCase(), candidate.toLowerCase());
    const closer =
      nearest === undefined ||
      distance < limit ||
      commonPrefix(name, candidate) > commonPrefix(name, nearest);
    if (distance <= limit && closer) [nearest, limit] = [candidate, distance];
  }
  return nearest;
}

/** The first `max` of them. Without a catalogue, no type is unknown. */
export function unknownTypes(
  subscribed: string[],
  catalogue: string[],
  max = 5,
): UnknownType[] {
  if (!catalogue.length) return [];
  const known = new Set(catalogue.flatMap(subscriptionsTo));
  return [...new Set(subscribed)]
    .filter((name) => name !== "*" && !known.has(name))
    .slice(0, max)
    .map((name) => ({ name, nearest: nearestOf(name, known) }));
}
