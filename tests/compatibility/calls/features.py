"""The routes that 0.2.0 added."""
import hmac
from datetime import UTC, datetime, timedelta

from transcript import Session


def portal(s: Session) -> None:
    links = f"/v1/tenants/{s.tenant}/portal"
    token = s.http("POST", links, {})["token"]
    reader = s.http("POST", links, {"read_only": True,
                                    "expires_in_seconds": 900})
    s.http("GET", "/v1/session")
    s.http("GET", "/v1/session", key=token)
    fields = {"url": f"{s.origin}/a", "types": ["a"], "headers": {"A": "b"}}
    path = "/v1/endpoints/" + s.http(
        "POST", "/v1/endpoints", fields | {"tenant": s.tenant}, key=token,
        keep="id tenant headers secret")["id"]
    s.http("PATCH", path, {"rate": 5}, key=token)
    s.http("POST", f"{path}/pause", {}, key=token, keep="health")
    s.http("GET", f"{path}/health/history", key=token)
    s.http("GET", path, key=reader["token"], keep="headers")
    s.http("DELETE", path, key=reader["token"])
    s.http("GET", "/v1/overview", key=token, varies=True)
    s.http("GET", "/v1/api-keys", key=token)
    s.http("DELETE", f"{links}/{reader['id']}")
    s.http("DELETE", "/v1/session", key=token)
    s.http("GET", path, key=token)
    s.http("DELETE", links)


def sources(s: Session) -> None:
    secret = "test-only-" * 3
    s.http("PUT", "/v1/sources/github", {
        "tenant": s.tenant, "provider": "github", "secret": secret,
        "type_prefix": "github"})
    s.http("PUT", "/v1/sources/other", {"tenant": s.tenant, "provider": "x"})
    body = '{"ref":"main"}'
    digest = hmac.digest(secret.encode(), body.encode(), "sha256").hex()
    for signature in digest, digest, "00" * 32:
        s.http("POST", "/in/github", body, {
            "X-Hub-Signature-256": f"sha256={signature}",
            "X-GitHub-Event": "push", "X-GitHub-Delivery": "1"})
    event = s.api.call("GET", f"/v1/events?tenant={s.tenant}")["data"][0]["id"]
    s.http("GET", f"/v1/events/{event}")
    s.http("GET", "/v1/sources")
    s.http("DELETE", "/v1/sources/github")
    s.http("GET", "/v1/sources/github/rejections")


def routing(s: Session) -> None:
    pattern = {"payload": {"total": [{"numeric": [">", 100]}]}}
    endpoint = s.endpoint("rejecting", filter=pattern)
    s.http("PATCH", f"/v1/endpoints/{endpoint}", {"filter": {"payload": 1}})
    event = {"tenant": s.tenant, "type": "rejecting"}
    for total in 100, 101:
        last = s.http("POST", "/v1/events?wait=60s", event | {
            "id": f"total-{total}", "payload": {"total": total}})
        s.http("POST", f"/v1/events/{last['id']}/match", {"endpoint": endpoint})
    s.http("GET", f"/v1/search?q=total-101&tenant={s.tenant}")
    attempt = s.api.call("GET", f"/v1/attempts?event={last['id']}")["data"][0]
    s.http("GET", f"/v1/attempts/{attempt['id']}/request", varies=True)
    s.http("POST", f"/v1/deliveries/{attempt['delivery']}/reset", keep="id")
    s.settle()

    event["payload"] = {"total": 200}
    s.http("POST", "/v1/events", event | {"deliver_at": "2200-01-01"})
    s.http("POST", "/v1/events?wait=60s", event | {"expires_at": "2001-01-01"})
    tomorrow = f"{datetime.now(UTC) + timedelta(days=1):%FT%TZ}"
    s.http("POST", "/v1/events", event | {"deliver_at": tomorrow})
    waiting = s.http("GET", f"/v1/deliveries?tenant={s.tenant}&state=scheduled")
    for action in "retry", "cancel":
        s.http("POST", f"/v1/deliveries/{waiting['data'][0]['id']}/{action}")

    attributes = {"specversion": "1.0", "id": "1", "source": "/shop",
                  "type": "order-paid", "tenant": s.tenant, "subject": "17"}
    stored = s.http("POST", "/v1/events", attributes | {"data": {"a": 1}},
                    {"Content-Type": "application/cloudevents+json"})
    s.http("GET", f"/v1/events/{stored['id']}")
    s.http("POST", "/v1/events", {"a": 1}, {
        f"ce-{name}": value for name, value in attributes.items()} | {
        "ce-id": "2"})
