"""The routes under /v1 that every release has."""
from transcript import Session

SECRET = "whsec_" + "test" * 8
MERGE = {"Content-Type": "application/merge-patch+json"}


def catalog(s: Session) -> None:
    tenant = "/v1/tenants/shop"
    s.http("PUT", tenant, {"name": "Shop", "max_in_flight": 5, "rate": 2.5,
                           "ingest_rate": 100, "daily_bytes": 1000})
    s.http("PATCH", tenant, {"rate": None}, MERGE | {"If-Match": '"1"'})
    s.http("PATCH", tenant, {"rate": 1}, {"If-Match": '"1"'})
    s.http("GET", tenant, headers={"If-None-Match": '"2"'})
    s.http("PUT", tenant, {"name": "Again"})
    s.http("PUT", tenant, {"nmae": "x", "rate": -1})
    s.http("PUT", tenant, "{")
    s.http("PUT", tenant, "a=b", {"Content-Type": "text/plain"})
    page = s.http("GET", "/v1/tenants?limit=1")
    s.http("GET", f"/v1/tenants?limit=1&cursor={page['next_cursor']}")
    s.http("GET", "/v1/tenants?limit=251")
    s.http("GET", "/v1/tenants?limti=1")
    s.http("POST", tenant, {})
    s.http("GET", "/v1/nothing")
    s.http("GET", tenant, key="wrong")
    s.http("GET", tenant, headers={"X-Request-Id": "mine"}, keep="id")
    s.http("GET", tenant, headers={"Accept": "text/html"})

    key = s.http("POST", "/v1/api-keys", {
        "name": "reader", "scopes": ["read"], "tenant": "shop",
        "expires_at": "2200-01-01T00:00:00Z"})
    s.http("GET", f"/v1/api-keys/{key['id']}")
    s.http("GET", "/v1/api-keys?tenant=shop")
    for path in "endpoints", "endpoints?tenant=catalog", "tenants/catalog":
        s.http("GET", f"/v1/{path}", key=key["key"])
    s.http("DELETE", tenant, key=key["key"])
    s.http("DELETE", f"/v1/api-keys/{key['id']}")
    s.http("GET", "/v1/audit-log?tenant=shop")
    s.http("DELETE", tenant)
    s.http("DELETE", "/v1/tenants/postrider")

    event_type = "/v1/event-types/invoice.paid"
    schema = {"type": "object", "required": ["total"]}
    event = {"tenant": s.tenant, "type": "invoice.paid", "payload": {}}
    for validate in "warn", "reject":
        s.http("PUT", event_type, {"description": "Paid", "schema": schema,
                                   "validate": validate,
                                   "sample": {"total": 1}})
        s.http("POST", "/v1/events", event)
    s.http("PUT", event_type, {"schema": {"type": "thing"}})
    s.http("GET", "/v1/event-types")
    s.http("DELETE", event_type)
    s.http("GET", event_type)


def endpoints(s: Session) -> None:
    fields = {"tenant": s.tenant, "url": f"{s.origin}/a", "types": ["a.*"]}
    for _ in range(2):
        s.http("POST", "/v1/endpoints", fields, {"Idempotency-Key": "first"})
    s.http("POST", "/v1/endpoints", {}, {"Idempotency-Key": "first"})
    path = "/v1/endpoints/" + s.http("POST", "/v1/endpoints", fields | {
        "uid": "full", "description": "Zoë", "ordering": "none",
        "ordering_key": "event", "max_in_flight": 7, "rate": 250.5,
        "retry": {"waits": ["5s", "30s"], "max_attempts": 7, "jitter": "20%"},
        "retry_statuses": "429,5xx,!501", "health_policy": "shop",
        "timeout_seconds": 19, "connect_timeout_seconds": 18.5,
        "headers": {"X-Region": "eu", "X-Api-Key": "hidden"},
        "signature": "v1 v1a", "secret": SECRET,
        "auth": {"type": "bearer", "token": "hidden"}})["id"]
    for wrong in ({"uid": "full"}, {"tenant": "missing"}, {"url": "ftp://a/"},
                  {"types": [], "rate": 0, "ordering": "any", "secret": "a"},
                  {"headers": {"Host": "a"}}):
        s.http("POST", "/v1/endpoints", fields | wrong)
    for retry in "shop", "railhook-out", "1s 2m attempts=4", ["1s"], None:
        s.http("PATCH", path, {"retry": retry}, keep="retry")
    s.http("PATCH", path, {"rate": None, "auth": None,
                           "headers": {"X-Region": None, "X-New": "1"}}, MERGE)
    for fixed in {"tenant": "other"}, {"secret": SECRET}, {"url": None}:
        s.http("PATCH", path, fixed)
    s.http("GET", f"/v1/endpoints?tenant={s.tenant}&type=a.b&limit=1")
    s.http("GET", f"{path}/secret")
    s.http("GET", f"{path}/public-key")
    s.http("POST", f"{path}/secret/rotate", {"grace_seconds": 60})
    s.http("POST", f"{path}/test", {"type": "a.b", "payload": {"a": 1}})
    for action in "pause", "resume", "disable", "enable":
        s.http("POST", f"{path}/{action}", {"reason": "Why"}, keep="health")
    s.http("GET", f"{path}/health", varies=True)
    s.http("GET", f"{path}/stats?window=1h", varies=True)
    s.http("DELETE", f"/v1/tenants/{s.tenant}")
    s.http("DELETE", path)
    s.http("GET", path)


def queries(s: Session) -> None:
    """Parameters on routes that have none."""
    for query in (f"tenant={s.tenant}", "tenant=other", "dry_run=false",
                  "dry_run=true", "format=json", "token=a", "_=1"):
        path = f"/v1/endpoints/{s.endpoint('a')}"
        s.http("PATCH", f"{path}?{query}", {"rate": 5}, keep="rate")
    s.http("GET", f"{path}?tenant={s.tenant}", keep="id")
    s.http("POST", f"{path}/pause?reason=a", keep="id")
    s.http("DELETE", f"{path}?dry_run=false")
    s.http("POST", f"/v1/replays?tenant={s.tenant}",
           {"filter": {}, "dry_run": True})


def events(s: Session) -> None:
    endpoint = s.endpoint("order")
    event = {"tenant": s.tenant, "type": "order", "payload": {"total": 1.5}}
    full = event | {
        "id": "first", "kind": "command", "ordering_key": "order-1",
        "headers": {"X-Shop": "a"}, "correlation_id": "checkout",
        "producer": "shop", "schema_version": "2",
        "occurred_at": "2001-02-03T04:05:06+01:00",
        "traceparent": f"00-{'1' * 32}-{'2' * 16}-01"}
    first = s.http("POST", "/v1/events?wait=60s", full)["id"]
    s.http("POST", "/v1/events", full)
    s.http("POST", "/v1/events", full | {"payload": 2})
    for change in ({"type": "nobody"}, {"type": "nobody", "kind": "command"},
                   {"tenant": "missing"}, {"type": "a b", "id": "?"},
                   {"payload_base64": "AA=="}):
        s.http("POST", "/v1/events?wait=60s", event | change)
    s.http("POST", "/v1/events/batch", [
        full, event | {"type": "nobody"}, event | {"tenant": "missing"}, {}])
    s.http("POST", "/v1/events/batch",
           f'{{"tenant":"{s.tenant}","type":"nobody","payload":1}}\n',
           {"Content-Type": "application/x-ndjson"})
    s.http("GET", f"/v1/events/{first}")
    s.http("GET", f"/v1/events/{first}/payload")
    s.http("GET", f"/v1/events?tenant={s.tenant}&type=order"
                  "&since=2001-01-01T00:00:00Z")
    delivery = s.http("GET", f"/v1/deliveries?event={first}"
                             "&include=event,attempts")["data"][0]["id"]
    s.http("GET", f"/v1/deliveries/{delivery}")
    attempt = s.http("GET", f"/v1/deliveries/{delivery}/attempts")["data"][0]
    s.http("GET", f"/v1/attempts/{attempt['id']}")
    s.http("GET", f"/v1/attempts?endpoint={endpoint}&code_class=2xx")
    for action in "retry", "cancel":
        s.http("POST", f"/v1/deliveries/{delivery}/{action}")
    s.http("POST", f"/v1/events/{first}/replay", {"endpoint_ids": [endpoint]},
           varies=True)
    s.settle()
    s.http("DELETE", f"/v1/events/{first}/payload")
    s.http("GET", f"/v1/events/{first}/payload")
    s.http("GET", f"/v1/series?metric=deliveries&tenant={s.tenant}",
           varies=True)


def failures(s: Session) -> None:
    endpoint = s.endpoint("rejecting")
    own = {"tenant": s.tenant}
    event = own | {"type": "rejecting", "payload": {}}
    s.http("POST", "/v1/events?wait=60s", event)
    dead = s.http("GET", f"/v1/dead-letters?tenant={s.tenant}")["data"][0]["id"]
    s.http("GET", f"/v1/dead-letters/summary?tenant={s.tenant}")
    s.http("POST", f"/v1/deliveries/{dead}/retry", keep="id endpoint event")
    s.settle()
    for count in 2, 1:
        s.http("POST", "/v1/dead-letters/retry", own | {"expect_count": count})
    s.settle()
    s.http("GET", f"/v1/attempts?tenant={s.tenant}&outcome=failed&limit=1")
    s.http("POST", "/v1/replays", {"filter": own, "dry_run": True})
    operation = s.http("POST", "/v1/replays", {"filter": own}, varies=True)
    s.settle()
    s.http("GET", f"/v1/operations/{operation['id']}")
    s.http("DELETE", f"/v1/operations/{operation['id']}")
    s.http("GET", f"/v1/operations?tenant={s.tenant}")
    s.http("POST", "/v1/dead-letters/purge", own)
    s.http("POST", "/v1/dead-letters/purge", own | {"expect_count": 1})
    s.api.call("POST", f"/v1/endpoints/{endpoint}/disable", {})
    s.http("POST", "/v1/events?wait=60s", event)


def nodes(s: Session) -> None:
    s.note("GET /v1/nodes", dict.fromkeys(
        s.api.call("GET", "/v1/nodes")["data"][0], "<any>"))
    s.http("POST", "/v1/nodes/missing/drain")
    s.http("POST", "/v1/config/check", varies=True)
    for path in "healthz", "readyz", "startupz":
        report = s.admin.call("GET", f"/{path}")
        s.note(f"GET /{path}", report | {"checks": {
            check["name"]: check["ok"] for check in report["checks"]}})
