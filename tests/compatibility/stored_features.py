"""What the dumps since 0.2.0 also hold, and the checks that it still works.

It belongs to a tenant of its own. Its open deliveries wait until 2200, so that
nothing is sent before `check`.
"""
import hmac
import json
from contextlib import closing
from http.client import HTTPConnection
from typing import Any
from unittest import TestCase

from harness import TIMEOUT, Client, node, poll, receiver, sql

TENANT = "features"
SOURCE_SECRETS = "test-only-replaced-secret", "test-only-current-secret"
PACKED_ENDPOINTS, PACKED_EVENTS = 6, 40
SETTINGS: dict[str, dict[str, Any]] = {
    "blocked": {"ordering": "strict", "gap_timeout_seconds": 0, "retry": "1h",
                "stream_sequence": True, "order_group": "app"},
    "batched": {"batch": {"max_events": 10, "max_wait_ms": 500}, "retry": "1h"},
    "scheduled": {"format": "envelope"},
    "filtered": {"filter": {"payload": {"n": [{"numeric": [">", 1]}]}}},
    "push": {}}


def event(type: str, number: int, **fields: Any) -> dict[str, Any]:
    return {"tenant": TENANT, "type": type, "id": f"{type}-{number}",
            "payload": {"n": number}, **fields}


def post_webhook(api: Client, number: int, secret: str) -> int:
    body = json.dumps({"n": number}).encode()
    digest = hmac.digest(secret.encode(), body, "sha256").hex()
    with closing(HTTPConnection("127.0.0.1", api.port,
                                timeout=TIMEOUT)) as connection:
        connection.request("POST", "/in/github", body, {
            "Content-Type": "application/json", "X-GitHub-Event": "push",
            "X-GitHub-Delivery": str(number),
            "X-Hub-Signature-256": f"sha256={digest}"})
        return connection.getresponse().status


def deliveries(api: Client, query: str) -> list[Any]:
    return api.call("GET", f"/v1/deliveries?tenant={TENANT}&limit=250&{query}")[
        "data"]


def populate(db: str) -> dict[str, Any]:
    with (receiver({"/blocked": 500, "/batched": 500}) as (origin, received),
          node(db, "delivery.settle_delay=1s") as (api, _)):
        def create(type: str, **fields: Any) -> str:
            return api.call("POST", "/v1/endpoints", {
                "tenant": TENANT, "url": f"{origin}/{type}", "types": [type],
                **fields})["id"]

        api.call("PUT", f"/v1/tenants/{TENANT}", {})
        endpoints = {name: create(name, **fields)
                     for name, fields in SETTINGS.items()}
        for name in "blocked", "batched":
            api.call("POST", "/v1/events/batch",
                     [event(name, number) for number in (1, 2, 3)])
        api.call("POST", "/v1/events", event("scheduled", 1, deliver_at=sql(
            db, "select to_json(now() + interval '1 day')")[0][0]))
        for number in 1, 2:
            api.call("POST", "/v1/events", event("filtered", number))
        for secret in SOURCE_SECRETS:
            api.call("PUT", "/v1/sources/github", {
                "tenant": TENANT, "provider": "github", "secret": secret})
        assert post_webhook(api, 1, SOURCE_SECRETS[1]) == 200
        assert post_webhook(api, 2, "wrong") == 401
        links = {name: api.call("POST", f"/v1/tenants/{TENANT}/portal",
                                {"read_only": name == "read_only"})
                 for name in ("full", "read_only", "revoked")}
        api.call("DELETE",
                 f"/v1/tenants/{TENANT}/portal/{links['revoked']['id']}")
        poll(lambda: len(deliveries(api, "state=retrying")) == 4
             and len(deliveries(api, "state=succeeded")) == 2)
        rejections = "/v1/sources/github/rejections"
        poll(lambda: api.call("GET", rejections)["data"])

        # Packing needs 200 outcomes at once, which batches provide.
        packed = [create("packed", batch={"max_wait_ms": 500})
                  for _ in range(PACKED_ENDPOINTS)]
        api.call("POST", "/v1/events/batch",
                 [event("packed", number) for number in range(PACKED_EVENTS)])
        poll(lambda: len(deliveries(api, "type=packed&state=succeeded"))
             == PACKED_ENDPOINTS * PACKED_EVENTS)
        assert sql(db, "select from postrider.success"), "nothing was packed"
        ids = {name: [one["id"] for one in
                      reversed(deliveries(api, f"type={name}"))]
               for name in endpoints}
    assert sum(hook.path == "/batched" for hook in received) == 1
    sql(db, "update postrider.delivery set due_at = '2200-01-01Z' "
            "where isfinite(due_at)")
    return {"origin": origin, "endpoints": endpoints, "deliveries": ids,
            "tokens": {name: link["token"] for name, link in links.items()},
            "paths": [
                "/v1/sources/github", rejections,
                f"/v1/attempts?endpoint={packed[0]}&limit=3",
                f"/v1/deliveries?endpoint={packed[0]}&limit=3",
                *(path for one in endpoints.values() for path in (
                    f"/v1/endpoints/{one}", f"/v1/deliveries?endpoint={one}"))]}


def check(test: TestCase, db: str, stored: dict[str, Any]) -> None:
    origin, received = test.enterContext(receiver({}))
    sql(db, "update postrider.endpoint set url = replace(url, %s, %s)",
        stored["origin"], origin)
    # Lets the time pass that the dump's deliveries wait for.
    sql(db, "update postrider.scheduled_delivery set due_at = now()")
    sql(db, "update postrider.delivery set due_at = now() "
            "where isfinite(due_at)")
    with node(db) as (api, _):
        check_packs(test, api)
        check_links(test, api, stored["tokens"])
        for number in 0, 3:
            api.call("POST", "/v1/events", event("filtered", number))
        api.call("POST", "/v1/events", event("blocked", 4))
        test.assertEqual([post_webhook(api, number, secret) for number, secret
                          in enumerate([SOURCE_SECRETS[1], *SOURCE_SECRETS,
                                        "wrong"], 1)], [200, 200, 200, 401])
        poll(lambda: not sql(db, """
            select from postrider.delivery_status
            where state in ('scheduled', 'queued', 'retrying', 'held')"""))
    check_requests(test, received, stored["deliveries"])


def check_packs(test: TestCase, api: Client) -> None:
    test.assertEqual(len(deliveries(api, "type=packed&state=succeeded")),
                     PACKED_ENDPOINTS * PACKED_EVENTS)
    test.assertEqual(api.call("POST", "/v1/replays", {
        "filter": {"tenant": TENANT, "type": "packed", "status": "missing"},
        "dry_run": True})["would_replay"], 0)


def check_links(test: TestCase, api: Client, tokens: dict[str, str]) -> None:
    def statuses(token: str) -> tuple[int, int]:
        return (api.request("GET", "/v1/endpoints", key=token).status,
                api.request("POST", "/v1/replays",
                            {"filter": {}, "dry_run": True}, key=token).status)

    test.assertEqual(
        {name: statuses(token) for name, token in tokens.items()},
        {"full": (200, 200), "read_only": (200, 403), "revoked": (401, 401)})


def check_requests(test: TestCase, received: list[Any],
                   ids: dict[str, list[str]]) -> None:
    hooks = {name: [hook for hook in received if hook.path == f"/{name}"]
             for name in [*SETTINGS, "packed"]}
    bodies = {name: [json.loads(hook.body) for hook in found]
              for name, found in hooks.items()}
    test.assertEqual(bodies["packed"], [])
    test.assertEqual(bodies["filtered"], [{"n": 3}])
    test.assertEqual(bodies["push"], [{"n": 2}, {"n": 3}])
    test.assertEqual(
        [(body["n"], hook.headers["X-Postrider-Stream-Sequence"])
         for body, hook in zip(bodies["blocked"], hooks["blocked"])],
        [(number, str(number)) for number in (1, 2, 3, 4)])
    test.assertEqual([hook.headers["webhook-id"]
                      for hook in hooks["blocked"][:3]], ids["blocked"])
    test.assertEqual([(item["id"], item["data"]["n"])
                      for batch in bodies["batched"] for item in batch],
                     list(zip(ids["batched"], (1, 2, 3))))
    test.assertEqual(
        [(hook.headers["webhook-id"], body["event_id"])
         for body, hook in zip(bodies["scheduled"], hooks["scheduled"])],
        [(ids["scheduled"][0], "scheduled-1")])
