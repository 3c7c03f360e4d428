"""The values that the generator gives to steps, endpoints and nodes."""

TYPES = ["order.line-item", "order.paid", "users/create"]
MIN_TIMEOUT, MAX_TIMEOUT = 2, 3
WEBHOOKS = ["gzip", "provider"]
# The ways to publish besides the API and SQL.
SHARED_SOURCES = ["outbox", "write_back", "replication", "queue"]
SOURCES = [*SHARED_SOURCES, *WEBHOOKS]
PROVIDERS = ["github", "github", "basic", "token", "stripe", "shopify",
             "twilio", "square", "adyen", "sendgrid", "hubspot", "meta"]
# Where a tenant's SQS endpoints get their keys.
GRANTS = ["web_identity", "assume_role", "file"]

# It matches every event, but is a slow filter for one that has a `pad`.
ANY_PAD = [{"exists": False}, *range(10)]

# A repeated value is more likely. The runner replaces `url` with a receiver's
# URL of that scheme, and `target` and `client_certificate` with real values.
ENDPOINT_FIELDS = {
    "url": ["http"] * 4 + ["https"] * 3 + ["amqp", "sqs"],
    "target": [{"message_id": "delivery"}, {"message_id": "event_key"},
               {"unroutable": "fail"}],
    "types": [["*"], ["*"], ["order.*"], ["order.paid", "users/*"]],
    "filter": [None] * 4 + [{"payload": {"key": ["a", "b"], "pad": ANY_PAD}},
                            {"payload": {"key": ["a", *map(str, range(300))]}},
                            {"headers": {"X-Account": ["x"]}}],
    "description": ["", "described"],
    "ordering": ["none", "fifo", "fifo", "strict", "strict"],
    "ordering_key": ["endpoint", "endpoint", "event", "header:X-Account",
                     "json:/key"],
    "gap_timeout_seconds": [0, 0, 0, 2, 60],
    "order_group": [None, "g"],
    "commit_order": [False, False, True],
    "stream_sequence": [False, True],
    "format": ["raw", "raw", "envelope", "standard", "cloudevents",
               "cloudevents-binary", "envelope-typed"],
    "batch": [None] * 5 + [
        {"max_events": 4, "max_bytes": 65536, "max_wait_ms": 0},
        {"max_events": 50, "max_bytes": 65536, "max_wait_ms": 200},
        {"max_events": 20, "max_bytes": 1024, "max_wait_ms": 20}],
    "profile": [None] * 15 + ["shop", "relay", "railhook-out", "railhook-in",
                              "messages", "svix", "declared", "declared",
                              "shopware", "railhook", "outbox-relay"],
    "retry": ["500ms attempts=100", "200ms 1s attempts=50 jitter=20%",
              "1s attempts=30", "100ms attempts=3", "1s attempts=1",
              "300ms 1h attempts=4", "500ms attempts=6 max_age=5s",
              "300ms attempts=unlimited max_age=5s",
              "200ms attempts=40 on=5xx 600ms on=timeout 1s"],
    "headers": [{"X-Label": label} for label in ("one", "two", "three")],
    "max_in_flight": [1, 4, 32],
    "rate": [None, None, None, 10, 100],
    "retry_statuses": [None, None, None, "4xx,5xx", "!500"],
    "health_policy": ["default"] * 4 + ["fixed", "fixed", "shop"],
    "signature": ["v1", "v1 v1a", "v1 header=X-Hmac base64", "v1 v1a svix",
                  "v1 svix slack sha1 rotation=oldest"],
    "timeout_seconds": [None, MIN_TIMEOUT, MAX_TIMEOUT],
    "connect_timeout_seconds": [None, MIN_TIMEOUT],
    "http2": [True, True, False],
    "method": ["POST", "POST", "PUT", "PATCH"],
    # `set` writes what the payload has, and fails if it is not JSON.
    "template": [None] * 4 + [
        {"headers": {"X-Template": "plain ${delivery_id}"}},
        {"headers": {"X-Template": "set ${delivery_id}", "X-Token": "test"},
         "set": {"total": "${payload.total}"}}],
    "auth": [None, None, {"type": "bearer", "token": "test-token"},
             {"type": "basic", "username": "user", "password": "test"},
             {"type": "basic", "username": "only-a-key"}, "in the URL"],
    "client_certificate": [None, None, True],
}
# The runner replaces `ca_certificate` with the CA of the origin `private`.
RECEIVER_FIELDS = {
    "success_statuses": [None, None, "2xx,302", "2xx,302", "200,302,404"],
    "retry_any_error": [False, True],
    "ca_certificate": [None, True, True],
}
RESILIENT = {"retry_statuses": "300-599,!410", "retry_any_error": True}
# The values of `url` that lead to the HTTP receiver. The certificate of
# `private` is from a CA that the nodes do not trust, and the address of
# `blockable` is in guard.deny for some seconds.
HOSTS = {"http": "127.0.0.1", "https": "127.0.0.1", "private": "127.0.0.1",
         "blockable": "127.0.0.2"}
TLS_ORIGINS = {"https", "private"}
SET_BY_RUNNER = {"tenant", "uid", "secret"}
# PATCH accepts these only so that a fetched endpoint can be sent back.
READ_ONLY = {"condition",
             "id", "health", "managed", "version", "created_at", "updated_at",
             "draining_since", "warnings"}
# The members of a group should agree on these (ordering.md, "Order groups").
GROUP_FIELDS = ["ordering", "ordering_key", "stream_sequence"]

# A node needs several reads for 128 events that have these.
LARGE_HEADERS = {f"X-Pad-{number}": "p" * 4000 for number in range(4)}
# Nodes store, read and sign a payload over 1 MiB apart from the others.
LARGE_BYTES = (1127 * 1024, 2047 * 1024)
# Each script has a large event for an endpoint that starts with each of these.
LARGE_STREAMS = [
    {"ordering": "fifo"}, {"ordering": "strict"}, {"order_group": "g"},
    {"batch": ENDPOINT_FIELDS["batch"][-2], "url": "http", "format": "raw"},
    {"template": ENDPOINT_FIELDS["template"][-1], "batch": None}]

RELOADABLE = {
    "delivery.per_endpoint": [8, 128, 128],
    "delivery.settle_delay": ["3ms", "3ms", "30ms"],
    "health.degraded_after": [2, 5],
    "health.min_outage": ["1s", "2s"],
    "health.on_suspended": ["hold", "hold", "shed"],
    "health.ramp_start": [20, 100],
    "http.idle_timeout": ["1s", "30s"],
    "limits.tenant_max_in_flight": [8, 1000, 1000],
}
# The manual asks for the same value on every node.
ON_EVERY_NODE = {
    "retention.payloads": ["0s", "0s", "0s", "delivered", "1s", "3s"],
    "retention.hold_ddl": ["off", "off", "off", "on"],
}
PAYLOAD_LIFETIMES = ["delivered", "delivered", "1s", "3s", "1h"]
BACKLOG_LIMITS = {
    "health.paused_max": [5, 1_000_000, 1_000_000],
}
# With 100 ms, a node paces its commits at this traffic's rate.
PACING = {
    "ingest.commit_interval": ["15ms", "100ms"],
}
AT_START = {
    "delivery.notify": ["on", "on", "off"],
    "node.threads": [1, 2],
}
SEARCH_DOMAINS = {"http.search_domains": [False, True]}
# The runner replaces `http.proxy` with a URL.
PROXY = {"http.proxy": [True], "http.no_proxy": [[], [HOSTS["blockable"]]]}
# The description of an endpoint whose only trouble is the proxy's failure.
BYSTANDER = "bystander"
# Its retries wait for longer than a script runs.
DISTANT_RETRY = "1h attempts=50"


def draw(rng, table):
    return {name: rng.choice(values) for name, values in table.items()}


def unknown_fields(openapi):
    """The writable endpoint fields that the generator does not know."""
    schemas = openapi["components"]["schemas"]
    writable = {*schemas["NewEndpoint"]["properties"],
                *schemas["EndpointChange"]["properties"]}
    return writable - {*ENDPOINT_FIELDS, *RECEIVER_FIELDS, *SET_BY_RUNNER,
                       *READ_ONLY}
