"""The routes and fields that 0.3.0 added."""
import hmac
from base64 import b64encode

from harness import poll
from transcript import Session

from .api import SECRET

SVIX_APP, SVIX_ENDPOINT = "app_" + "A" * 27, "ep_" + "B" * 27
SENDGRID_KEY = (
    "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEg9+c/2IWs29L7O5DB+GburhWZL"
    "8PeltgHS595fuRwSIbytD69rYn1dmK0UhkPnTWNJahXxX2oLAuP87k6YVEbg==")


def settings(s: Session) -> None:
    path = f"/v1/endpoints/{s.endpoint('a', uid='hook:eu.1')}"
    for fields in (
            {"method": "PUT"}, {"method": "GET"},
            {"template": {"headers": {"Authorization": "Key a", "A": "${type}"},
                          "set": {"a.b": "${sequence}"}}},
            {"template": {"body": "${nothing}"}}, {"batch": {}},
            {"template": None, "method": None},
            {"signature": "v1 stripe header=X-Sig sha1 signed=${url}${body}"},
            {"signature": "header=X-Sig signed=a"},
            {"retry": "1s 5s on=429 1m on=timeout 2m"},
            {"retry": "1s attempts=unlimited max_age=365d"},
            {"filter": {"kind": ["command"], "payload": {
                "ip": [{"cidr": "10.0.0.0/8"}], "a": [{"exactly": "b"}]}}},
            {"types": ["orders/*", "a-b:c"]},
            {"auth": {"type": "basic", "username": "key"}}):
        s.http("PATCH", path, fields, keep=" ".join(fields))
    s.http("PATCH", path, {"url": s.origin.replace("//", "//ann:p%40ss@")},
           keep="url auth")
    for profile in "svix", "none", "missing":
        s.http("PATCH", path, {"profile": profile},
               keep="profile retry signature ordering")
    s.http("GET", f"/v1/endpoints?tenant={s.tenant}&q=HOOK:EU&condition=ok")
    s.http("GET", "/v1/profiles")

    tenant = "/v1/tenants/org:eu.17"
    s.http("PUT", tenant, {"name": "Europe", "monthly_events": 1,
                           "contacts": ["Ops <ops@bücher.example>"]})
    s.http("PATCH", tenant, {"contacts": ["nobody"]})
    s.http("GET", "/v1/tenants?q=europe")
    s.http("POST", f"{tenant}/portal", {"page": "/events", "theme": "dark"})
    s.http("PUT", "/v1/event-types/orders/create", {})
    s.http("DELETE", "/v1/event-types/orders%2Fcreate")


def targeting(s: Session) -> None:
    chosen, other = s.endpoint("a", uid="chosen"), s.endpoint("b")
    event = {"tenant": s.tenant, "type": "b", "id": "order:1",
             "correlation_id": "checkout", "payload": {"mail": "Ada@example"}}
    id = s.http("POST", "/v1/events?wait=60s&immediate=true",
                event | {"endpoint_ids": ["chosen"]})["id"]
    for endpoints in ["chosen"], [other]:
        s.http("POST", "/v1/events", event | {"endpoint_ids": endpoints})
    s.http("POST", "/v1/events", event | {"id": "2", "endpoint_ids": ["none"]})
    s.http("GET", f"/v1/events/{id}/routing")
    s.http("GET", f"/v1/events?tenant={s.tenant}&include=outcome")
    for fields in ({"text": "ada@"}, {"correlation_id": "other"},
                   {"filter": {"payload": {"mail": [{"prefix": "Ada"}]}}}):
        s.http("POST", "/v1/events/search", {"tenant": s.tenant, **fields},
               keep="data")
    for trial in ({"template": {"body": {"to": "${payload.mail | url}"}}},
                  {"template": {"body": "${payload.none}"}}, {}):
        s.http("POST", f"/v1/events/{id}/preview", trial,
               keep="method body")
    attempt = s.api.call("GET", f"/v1/attempts?event={id}")["data"][0]["id"]
    s.http("GET", f"/v1/attempts/{attempt}/request/body", keep="body size")
    s.http("POST", f"/v1/endpoints/{chosen}/delete-when-drained",
           keep="id draining_since")


def recovery(s: Session) -> None:
    path = f"/v1/endpoints/{s.endpoint('rejecting')}"
    s.api.call("POST", "/v1/events?wait=60s",
               {"tenant": s.tenant, "type": "rejecting", "payload": {}})
    for query in "", "?until=2001-01-01T00:00:00Z":
        s.http("GET", f"{path}/missed{query}")
    operation = s.http("POST", f"{path}/recover", {"rate_per_second": 100},
                       varies=True)
    s.settle()
    s.http("GET", f"/v1/operations/{operation['id']}")
    s.api.call("POST", f"{path}/disable", {})
    s.http("POST", f"{path}/recover", {})

    idle = f"/v1/endpoints/{s.endpoint('a')}"
    s.note("the condition of a new endpoint",
           s.api.call("GET", idle)["condition"])
    s.api.call("POST", f"{idle}/pause", {})
    s.note("the condition of a paused endpoint",
           poll(lambda: (found := s.api.call("GET", idle)["condition"])["state"]
                == "paused" and found))
    s.http("GET", f"/v1/problems?tenant={s.tenant}&state=paused", keep="data")
    s.http("GET", f"/v1/problems?tenant={s.tenant}&kind=endpoint", varies=True)
    s.http("POST", "/v1/sources/missing/acknowledge")


def imports(s: Session) -> None:
    endpoint = {"tenant": "imported", "id": SVIX_ENDPOINT, "types": ["a"],
                "url": f"{s.origin}/a", "secret": SECRET, "state": "paused"}
    items = [{"application": {"id": SVIX_APP, "uid": "imported", "name": "A"}},
             {"event_type": {"name": "imported.type", "description": "A"}},
             {"endpoint": endpoint},
             {"endpoint": endpoint | {"id": "2", "url": "ftp://a/"}}]
    for options in {"dry_run": True}, {}, {}:
        s.http("POST", "/v1/imports", {"items": items, **options})
    for options in {}, {"update": True}:
        s.http("POST", "/v1/imports", {
            "items": [{"endpoint": endpoint | {"rate": 5}}], **options})
    s.http("PATCH", f"/api/v1/app/{SVIX_APP}", {"uid": "renamed"})
    hook = f"/api/v1/app/renamed/endpoint/{SVIX_ENDPOINT}"
    s.http("GET", hook)
    s.http("POST", f"{hook}/secret/rotate",
           {"key": "whsk_" + b64encode(b"test" * 8).decode()})
    s.http("GET", f"{hook}/secret")
    s.http("GET", "/api/v1/health/ping", key="none")
    s.http("GET", "/api/v1/openapi.json", key="none", keep="openapi")


def providers(s: Session) -> None:
    secret = "ab" * 16
    body = '{"object":"page","type":"paid","event_id":"1"}'
    url = "https://hooks.example/in"

    def digest(text: str) -> bytes:
        return hmac.digest(secret.encode(), text.encode(), "sha256")

    for name, fields, header, signature in (
            ("meta", {"verify_token": "test-only-verify-token"},
             "X-Hub-Signature-256", f"sha256={digest(body).hex()}"),
            ("square", {"public_url": url}, "X-Square-HmacSha256-Signature",
             b64encode(digest(url + body)).decode()),
            ("hmac", {"signature": "header=X-Sig signed=${method}:${body}"},
             "X-Sig", digest(f"POST:{body}").hex()),
            ("adyen", {}, "HmacSignature", b64encode(hmac.digest(
                bytes.fromhex(secret), body.encode(), "sha256")).decode())):
        s.http("PUT", f"/v1/sources/{name}", {
            "tenant": s.tenant, "provider": name, "secret": secret, **fields})
        for value in signature, "wrong":
            s.http("POST", f"/in/{name}", body, {header: value})
    for name, key in ("hubspot", secret), ("sendgrid", SENDGRID_KEY):
        s.http("PUT", f"/v1/sources/{name}",
               {"tenant": s.tenant, "provider": name, "secret": key})
    s.http("GET", "/in/meta?hub.mode=subscribe&hub.challenge=17"
                  "&hub.verify_token=test-only-verify-token")
    s.note("the types of their events", sorted(
        [one["producer"], one["type"]] for one in s.api.call(
            "GET", f"/v1/events?tenant={s.tenant}")["data"]))


def sequences(s: Session) -> None:
    endpoint = s.endpoint("a", stream_sequence=True)
    path = f"/v1/endpoints/{endpoint}/sequence"
    for last in 1200, 5, -1:
        s.http("POST", f"{path}/raise", {"last": last})
    s.http("GET", path)
    s.http("POST", f"/v1/endpoints/{s.endpoint('b')}/sequence/raise",
           {"last": 1})
    s.cli(f"sequence raise 1300 --endpoint {endpoint}")
    s.cli(f"sequence get --endpoint {endpoint} --json")
    s.http("POST", "/v1/sequence/raise", {"last": 5_000_000}, varies=True)
    s.http("GET", "/v1/sequence", varies=True)
    s.api.call("POST", "/v1/events?wait=60s",
               {"tenant": s.tenant, "type": "a", "payload": {}})
    headers = s.received[-1].headers
    s.note("the next numbers", {
        "stream": headers["X-Postrider-Stream-Sequence"],
        "is raised": int(headers["X-Postrider-Sequence"]) > 5_000_000})
