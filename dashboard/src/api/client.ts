import { parseJson } from "../lib/json";
import { Signal } from "../lib/signal";

export interface FieldError {
  pointer: string;
  detail: string;
}

/** A problem document, or status 0 if the server did not respond. */
export class ApiError extends Error {
  constructor(
    message: string,
    readonly status = 0,
    readonly code = "",
    readonly errors: FieldError[] = [],
  ) {
    super(message);
  }
}

export const toApiError = (error: unknown): ApiError =>
  error instanceof ApiError
    ? error
    : new ApiError(error instanceof Error ? error.message : String(error));

export interface RequestOptions {
  /** Sent as JSON. */
  body?: unknown;
  headers?: Record<string, string>;
  signal?: AbortSignal;
  /** How `api` reads numbers; see parseJson. */
  exact?: boolean;
}

export const token = new Signal<string | null>(null);
/** Set when the server stops accepting the token. */
export const rejection = new Signal<ApiError | null>(null);

const timeoutMs = 30_000;
let clockSkewMs = 0;

/** The server's time, so that a wrong local clock does not shift ranges. */
export const now = (): number => Date.now() + clockSkewMs;

function noteServerTime(response: Response): void {
  const skew = Date.parse(response.headers.get("date") ?? "") - Date.now();
  // The header has whole seconds only.
  if (!Number.isNaN(skew)) clockSkewMs = Math.abs(skew) > 5000 ? skew : 0;
}

async function problemOf(response: Response): Promise<ApiError> {
  const { status } = response;
  try {
    const { detail, code, errors } = (await response.json()) as {
      detail?: string;
      code?: string;
      errors?: FieldError[];
    };
    if (detail) return new ApiError(detail, status, code, errors);
  } catch {
    // A proxy's error page.
  }
  return new ApiError(`The server responded with status ${status}.`, status);
}

/** Requests a path such as /v1/events. Throws an ApiError unless it succeeds. */
export async function send(
  method: string,
  path: string,
  { body, headers, signal }: RequestOptions = {},
): Promise<Response> {
  const bearer = token.value;
  const timeout = AbortSignal.timeout(timeoutMs);
  // Relative, so that a proxy can serve the API under a prefix.
  const response = await fetch(`..${path}`, {
    method,
    body: body === undefined ? null : JSON.stringify(body),
    headers: {
      authorization: `Bearer ${bearer ?? ""}`,
      ...(body !== undefined && { "content-type": "application/json" }),
      ...headers,
    },
    redirect: "error",
    signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
  }).catch(() => {
    throw new ApiError(
      timeout.aborted
        ? `The server did not respond within ${timeoutMs / 1000} seconds.`
        : "The server cannot be reached. Check your connection.",
    );
  });
  noteServerTime(response);
  if (response.ok) return response;
  const error = await problemOf(response);
  if (error.status === 401 && bearer === token.value) rejection.value = error;
  throw error;
}

/** Like send, and parses the JSON response; null if it has no body. */
export async function api<T>(
  method: string,
  path: string,
  options?: RequestOptions,
): Promise<T> {
  const text = await (await send(method, path, options)).text();
  return (text ? parseJson(text, options?.exact) : null) as T;
}
