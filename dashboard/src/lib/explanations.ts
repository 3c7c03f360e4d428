// Plain words for the API's codes. An unknown code is shown as it is.
import { humanize } from "./format";
import { words } from "./words";

const errorLabels: Record<string, string> = {
  http_5xx: "Server error (5xx)",
  http_4xx: "Rejected (4xx)",
  http_429: "Rate limited (429)",
  gone_410: "Gone (410)",
  redirect_refused: "Redirect (3xx)",
  timeout_response: "Response timed out",
  connect_refused: "Connection refused",
  connect_timeout: "Connection timed out",
  connect_failed: "Connection failed",
  connection_reset: "Connection reset",
  dns_failure: "Host name not found",
  dns_unavailable: "DNS unavailable",
  tls_failure: "TLS handshake failed",
  tls_certificate: "Invalid TLS certificate",
  address_blocked: "Blocked by SSRF protection",
  malformed_response: "Malformed response",
  token_failure: "OAuth token request failed",
  template_failure: "Template could not be rendered",
  broker_auth: "Broker refused the credentials",
  broker_unavailable: "Broker unavailable",
  broker_nack: "Broker did not confirm",
  broker_unroutable: "No queue is bound",
  broker_rejected: "Broker rejected the message",
};

const endReasons: Record<string, string> = {
  exhausted: "All attempts were used",
  expired: "It expired before it could be delivered",
  rejected: "The receiver's status code is not retried",
  redirected: "Redirects are not followed",
  gone: "The receiver responded with 410 Gone",
  blocked_address: "SSRF protection blocked the address",
  endpoint_deleted: "The endpoint was deleted",
  endpoint_disabled: "The endpoint was disabled",
  aborted: "The receiver asked for no more attempts",
  shed: "The endpoint was suspended",
  evicted: "Too many deliveries were held for the endpoint",
  unusable: "No request could be built from the event and the endpoint",
  withdrawn: "It was cancelled on request",
  drained: "It was handed to a broker",
  payload_erased: "The payload was erased",
};

const healthCauses: Record<string, string> = {
  threshold: "Requests kept failing",
  failure_ratio: "Too many requests failed",
  auth_streak: "The receiver kept responding with 401 or 403",
  gone: "The receiver responded with 410 Gone",
  asked: "The receiver asked to be disabled",
  trial: "A probe succeeded",
  idle: "Nothing was left to send",
  schedule_exhausted: "Every probe failed",
  max_suspended: "It was suspended for too long",
  operator: "Changed manually",
};

const lookUp = (table: Record<string, string>) => (code: string) =>
  [words.codes, table].find((one) => Object.hasOwn(one, code))?.[code] ??
  humanize(code);

type Describe = (code: string) => string;
/** A state, or the kind of an operation. */
export const describeCode: Describe = lookUp({});
export const describeError: Describe = lookUp(errorLabels);
export const describeEndReason: Describe = lookUp(endReasons);
export const describeHealthCause: Describe = lookUp(healthCauses);

/** The options of a filter. */
export const labelsOf = (
  codes: readonly string[],
  describe: Describe,
): Record<string, string> =>
  Object.fromEntries(codes.map((code) => [code, describe(code)]));

export const errorOptions = (): Record<string, string> =>
  labelsOf(Object.keys(errorLabels), describeError);

/** "HTTP 503", or the error of an attempt that got no status. */
export const describeResult = (
  status?: number | null,
  error?: string,
): string => (status ? `HTTP ${status}` : error ? describeError(error) : "");
