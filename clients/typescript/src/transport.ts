// One HTTP request, bounded in time and size. Redirects are not followed.
import { ApiError, InputError, TransportError } from "./errors.js";

const MAX_RESPONSE = 16 * 2 ** 20;

export type Fields = Record<string, unknown>;

export function fieldsOf(value: unknown): Fields {
  return typeof value === "object" ? { ...value } : {};
}

function retryAfterMs(header: string): number | undefined {
  if (/^\d+$/.test(header)) return Number(header) * 1000;
  // Date.parse also takes numbers, and reads a date without a zone as local.
  const date = Date.parse(header.replace(/( GMT)?$/, " GMT"));
  return /^[A-Z]/.test(header) && !Number.isNaN(date)
    ? Math.max(0, date - Date.now())
    : undefined;
}

async function readObject(response: Response): Promise<Fields> {
  const chunks = [];
  let size = 0;
  for await (const chunk of (response.body ?? []) as AsyncIterable<Buffer>) {
    if ((size += chunk.length) > MAX_RESPONSE) return {};
    chunks.push(chunk);
  }
  try {
    return fieldsOf(JSON.parse(Buffer.concat(chunks).toString()));
  } catch {
    return {};
  }
}

export class Transport {
  readonly #url: string;
  readonly #token: string;

  constructor(
    url: string,
    token: string,
    private readonly timeoutMs: number,
  ) {
    this.#url = String(url).trim().replace(/\/+$/, "");
    if (!/^https?:\/\/[^\s@?#]+$/i.test(this.#url) || !URL.canParse(this.#url))
      throw new InputError("url must be http(s)://HOST[:PORT][/PATH]");
    this.#token = typeof token === "string" ? token.trim() : "";
    if (!/^[!-~]+$/.test(this.#token))
      throw new InputError("token must be one word of visible ASCII");
  }

  /** The JSON object of a 2xx response; empty if it has none. */
  async post(path: string, body: string): Promise<Fields> {
    const abort = new AbortController();
    const timer = setTimeout(() => abort.abort(), this.timeoutMs);
    let response, fields;
    try {
      response = await fetch(this.#url + path, {
        method: "POST",
        headers: {
          Authorization: `Bearer ${this.#token}`,
          "Content-Type": "application/json",
        },
        body,
        redirect: "manual",
        signal: abort.signal,
      });
      fields = await readObject(response);
    } catch (error) {
      const cause = ((error as Error).cause ?? error) as Error;
      const reason = abort.signal.aborted ? "timed out" : cause.message;
      throw new TransportError(`the request failed: ${reason}`, { cause });
    } finally {
      clearTimeout(timer);
    }
    if (response.ok) return fields;
    const error = new ApiError(response.status, fields);
    error.retryAfterMs = retryAfterMs(
      response.headers.get("Retry-After") ?? "",
    );
    throw error;
  }
}
