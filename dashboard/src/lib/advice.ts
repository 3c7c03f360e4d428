// What a developer should check after a test request failed.

/** Failures of our proxy, resolver or node. Their detail is for operators. */
export const ownErrors: readonly string[] = [
  "proxy_failure",
  "resolver_failure",
  "local_resources",
  "internal",
];

export const isOwnError = (error?: string): boolean =>
  ownErrors.includes(error ?? "");

export const ownErrorAdvice = {
  customer:
    "You do not need to change your endpoint. Try again later, and contact support if this lasts.",
  operator:
    "The problem is on our side, not the receiver's. Check this node, its DNS resolver and its forward proxy.",
};

const certificate =
  "Serve a certificate that is valid for this host name, with its intermediate certificates. For a private authority, add its certificate to the endpoint's advanced settings.";
const unreachable =
  "Check that your server is running, that the port in the URL is right, and that your firewall lets the request in.";

const byError = new Map([
  ["connect_refused", unreachable],
  ["connect_timeout", unreachable],
  ["connect_failed", unreachable],
  ["dns_failure", "Check the spelling of the host name and its DNS record."],
  [
    "dns_unavailable",
    "Try again. If it keeps failing, check your domain's name servers.",
  ],
  [
    "address_blocked",
    "The URL must be reachable from the internet. To test on your own computer, use a tunnel that gives it a public URL.",
  ],
  ["tls_certificate", certificate],
  ["tls_failure", "Check that this port serves HTTPS, with TLS 1.2 or later."],
  [
    "timeout_response",
    "Respond as soon as you have verified and stored the event, and do slow work afterwards.",
  ],
  [
    "connection_reset",
    "Your server closed the connection without responding. Look for a crash in its log.",
  ],
  ["malformed_response", "Check the URL's port, and whether it needs https."],
  ["token_failure", "Check the OAuth token URL, client id and client secret."],
]);

function adviceForStatus(status: number): string {
  if (status >= 500)
    return "Your server failed while handling the request. Its log should say why.";
  if (status < 400)
    return "We do not follow redirects. Use the final URL, and mind https, www and a trailing slash.";
  if (status === 401 || status === 403)
    return "Check that your server has this endpoint's secret and verifies the raw body, before any JSON parsing. The route must not need a login or a CSRF token.";
  if (status === 404 || status === 405 || status === 410)
    return "Check the path in the URL, and that its route is deployed and accepts POST requests.";
  if (status === 413) return "Raise your server's limit for request bodies.";
  if (status === 429) return "Exempt this route from your rate limit.";
  return "Your server rejected the request. If it checks the signature, make sure that it has this endpoint's secret and verifies the raw body.";
}

export const failureAdvice = (
  status?: number | null,
  error?: string,
): string =>
  status
    ? adviceForStatus(status)
    : (byError.get(error ?? "") ??
      "Check the endpoint's URL and settings, then try again.");
