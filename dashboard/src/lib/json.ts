// JSON handling that never rounds a number.

// JSON.rawJSON and the reviver's source text are not in TypeScript's library.
const native = JSON as JSON & { rawJSON?: (text: string) => unknown };

function keepDigits(
  value: unknown,
  source: string | undefined,
  exact: boolean,
) {
  if (typeof value !== "number" || !source || !native.rawJSON) return value;
  const fits = !exact && source.length <= 15 && !/e.?\d{3}/i.test(source);
  return fits || String(value) === source ? value : native.rawJSON(source);
}

/**
 * Like JSON.parse, but a number that a double could round becomes an opaque
 * value, which JSON.stringify writes back unchanged. With `exact`, so does one
 * that would be written differently, such as 19.90.
 */
export const parseJson = (text: string, exact = false): unknown =>
  JSON.parse(text, (_, value: unknown, context?: { source?: string }) =>
    keepDigits(value, context?.source, exact),
  );

export interface Token {
  kind: "key" | "string" | "number" | "literal" | "plain";
  text: string;
}

const tokenPattern = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s{}[\],:"]+/g;
const maxIndent = 32;

function kindOf(text: string, next: string | undefined): Token["kind"] {
  if (text.startsWith('"')) return next === ":" ? "key" : "string";
  return /^[tfn]/.test(text) ? "literal" : "number";
}

/**
 * Indents JSON text without changing a token, so digits, escapes, key order
 * and duplicate keys stay as they are. Returns null if it is not JSON.
 */
export function indentJson(text: string): Token[] | null {
  try {
    JSON.parse(text);
  } catch {
    return null;
  }
  const tokens = text.match(tokenPattern) ?? [];
  let depth = 0;
  const newline = () => "\n" + "  ".repeat(Math.min(depth, maxIndent));
  const opens = (token?: string) => token === "{" || token === "[";
  const closes = (token?: string) => token === "}" || token === "]";
  const plain = (text: string): Token => ({ kind: "plain", text });
  return tokens.map((token, index) => {
    const next = tokens[index + 1];
    if (opens(token)) {
      depth++;
      return plain(closes(next) ? token : token + newline());
    }
    if (closes(token)) {
      depth--;
      return plain(opens(tokens[index - 1]) ? token : newline() + token);
    }
    if (token === ",") return plain("," + newline());
    if (token === ":") return plain(": ");
    return { kind: kindOf(token, next), text: token };
  });
}
