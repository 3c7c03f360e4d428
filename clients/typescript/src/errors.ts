/** The library's errors. Those of a database driver pass through unchanged. */
export class PostriderError extends Error {
  override name = this.constructor.name;
}

/** An argument is invalid. Nothing was sent. */
export class InputError extends PostriderError {}

/** The argument is not an open transaction. Nothing was written. */
export class TransactionError extends PostriderError {}

/** The request is not a webhook signed with one of the secrets. */
export class VerificationError extends PostriderError {}

/** Publishing over HTTP failed. It is safe to try again with `keys`. */
export class RequestError extends PostriderError {
  keys: readonly string[] = [];
  retryAfterMs: number | undefined;
}

/** No usable response arrived. The events may have been stored. */
export class TransportError extends RequestError {}

/** An error response. `code` is empty if it has no problem document. */
export class ApiError extends RequestError {
  readonly code: string;

  constructor(
    readonly status: number,
    readonly problem: Record<string, unknown>,
  ) {
    const code = typeof problem.code === "string" ? problem.code : "";
    const detail =
      typeof problem.detail === "string"
        ? problem.detail
        : "no problem document";
    super(`HTTP ${status} ${code}`.trim() + `: ${detail}`);
    this.code = code;
  }
}
