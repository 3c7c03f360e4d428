"""What the dumps since 0.3.0 also hold, and the checks that it still works.

It belongs to tenants of its own. Its open deliveries are held by paused
endpoints or wait until 2200, so that nothing is sent before `check`.
"""
import gzip
import hmac
import http.server
import json
import tempfile
import threading
from base64 import b64encode
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from email.message import Message
from http.client import HTTPConnection
from typing import Any
from unittest import TestCase
from unittest.mock import patch

import harness
from differences import differences
from harness import TIMEOUT, Client, poll, postrider, sql

TENANT = "org:eu.17"
OUTBOX_TYPE = "orders/line-item"
SVIX_APP, SVIX_ENDPOINT = "app_" + "A" * 27, "ep_" + "B" * 27
SECRET = "short"
SOURCE_SECRET = "test-only-source-secret"
GLOBAL_FLOOR, STREAM_FLOOR = 10 ** 10, 5000
SETTINGS: dict[str, dict[str, Any]] = {
    "templated": {"method": "PUT", "template": {
        "headers": {"X-Topic": "${type}", "Authorization": "Key test-only"},
        "body": {"text": "Number ${payload.n}", "n": "${payload.n}"}}},
    "signed": {"secret": SECRET, "signature":
               r"github header=X-Sig sha1 signed=${method}\n${body}"},
    "declared": {"profile": "acme-v1"},
    "unlimited": {"profile": "outbox-relay"},
    "filtered": {"filter": {"kind": ["event"],
                            "payload": {"ip": [{"cidr": "10.0.0.0/8"}]}}},
    "numbered": {"stream_sequence": True},
    "chosen": {"types": ["never.published"]},
    "draining": {},
    "extensions": {"format": "cloudevents"},
    "compressed": {},
    "outbox": {"types": [OUTBOX_TYPE]},
    "throttled": {"retry": "1h on=429 1s"},
    "rejecting": {}}
FAILING = {"throttled": 429, "rejecting": 400}
PROFILE = """
[[profile]]
name = "acme-v1"
headers = { X-Acme-Version = "2" }
max_in_flight = 3
"""
OUTBOX = f"""
[[source]]
name = "shop"
kind = "postgresql-outbox"
url_env = "POSTRIDER_STORAGE__URL"
tenant = "{TENANT}"
mark_when = "delivered"
"""


@dataclass
class Request:
    method: str
    headers: Message
    body: bytes


Requests = dict[str, list[Request]]  # by endpoint


@contextmanager
def receiver(statuses: dict[str, int]) -> Iterator[tuple[str, Requests]]:
    """Unlike the harness's, it accepts PUT and sends Retry-After."""
    received: Requests = {}

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            name = self.path[1:]
            received.setdefault(name, []).append(Request(
                self.command, self.headers,
                self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response_only(statuses.get(name, 204))
            if statuses.get(name) == 429:
                self.send_header("Retry-After", "3600")
            self.send_header("Content-Length", "0")
            self.end_headers()

        do_PUT = do_POST

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket.listen(64)
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}", received
        finally:
            server.shutdown()


@contextmanager
def node(db: str, config: str) -> Iterator[Client]:
    with tempfile.NamedTemporaryFile("w") as file:
        print(config, file=file, flush=True)
        variables = harness.environment(db) | {"POSTRIDER_CONFIG": file.name}
        with (patch("harness.environment", return_value=variables),
              harness.node(db, "notifications.failing_after=1s",
                           "notifications.recovered_after=1s") as (api, _)):
            yield api


def post(api: Client, path: str, body: bytes, headers: dict[str, str]) -> int:
    with closing(HTTPConnection("127.0.0.1", api.port,
                                timeout=TIMEOUT)) as connection:
        connection.request("POST", path, body, headers)
        return connection.getresponse().status


def compressed(number: int) -> bytes:
    return gzip.compress(b'{"type":"compressed","n":%d}' % number, mtime=0)


def post_webhook(api: Client, number: int, secret: str = SOURCE_SECRET) -> int:
    body = compressed(number)
    digest = hmac.digest(secret.encode(), b"%d:%s" % (number, body), "sha256")
    return post(api, "/in/partner:eu", body, {
        "Content-Type": "application/json", "Content-Encoding": "gzip",
        "X-Id": str(number), "X-Sig": digest.hex()})


def event(type: str, number: int = 1, ip: str = "10.0.0.1") -> dict[str, Any]:
    return {"tenant": TENANT, "type": type, "id": f"{type}-{number}",
            "payload": {"n": number, "ip": ip}}


IMPORT = {"items": [
    {"application": {"id": SVIX_APP, "uid": "imported", "name": "Imported"}},
    {"endpoint": {"tenant": "imported", "id": SVIX_ENDPOINT, "state": "paused",
                  "url": "http://127.0.0.1/", "types": ["never.published"],
                  "profile": "svix", "secret": "whsec_" + "test" * 8}}]}
QUOTA_EVENT = {"tenant": "quota", "type": "nobody", "id": "1", "payload": {}}


def await_quota(api: Client, event: dict[str, Any]) -> None:
    poll(lambda: api.request("POST", "/v1/events", event).status == 429)


def create_endpoints(api: Client, origin: str) -> dict[str, str]:
    ids = {}
    for name, fields in SETTINGS.items():
        credentials = "ann:p%40ss@" if name == "signed" else ""
        ids[name] = api.call("POST", "/v1/endpoints", {
            "tenant": TENANT, "uid": f"hook:{name}", "types": [name],
            "url": f"{origin}/{name}".replace("//", f"//{credentials}"),
            **fields})["id"]
        if name not in FAILING:
            api.call("POST", f"/v1/endpoints/{ids[name]}/pause", {})
    return ids


def publish(api: Client, db: str) -> str:
    """One event for each endpoint. Returns the id of the directed one."""
    for name in SETTINGS:
        if name not in ("chosen", "extensions", "compressed", "outbox"):
            api.call("POST", "/v1/events", event(name))
    api.call("POST", "/v1/events", {
        "specversion": "1.0", "id": "1", "source": "/shop", "tenant": TENANT,
        "type": "extensions", "priority": 5, "data": {"n": 1}})
    api.call("PUT", "/v1/sources/partner:eu", {
        "tenant": TENANT, "provider": "hmac", "secret": SOURCE_SECRET,
        "signature":
            "header=X-Sig signed=${delivery_id}:${body} id_header=X-Id"})
    assert post_webhook(api, 1, "wrong") == 401
    poll(lambda: api.call("GET", "/v1/sources/partner:eu/rejections")["data"])
    assert post_webhook(api, 1) == 200
    sql(db, "insert into outbox values ('1', %s, 'order-1', '{\"n\":1}')",
        OUTBOX_TYPE)
    return api.call("POST", "/v1/events", event("signed", 2) | {
        "endpoint_ids": ["hook:chosen"]})["id"]


def populate(db: str) -> dict[str, Any]:
    postrider("history", "declare-restore", db=db)
    sql(db, """create table outbox (id text primary key, type text,
        aggregateid text, payload text, published_at timestamptz)""")
    sql(db, "select postrider.ensure_tenant(%s)", TENANT)
    with (receiver(FAILING) as (origin, _),
          node(db, PROFILE + OUTBOX) as api):
        api.call("PUT", f"/v1/tenants/{TENANT}",
                 {"contacts": ["ops@example.com"]})
        api.call("PUT", "/v1/tenants/quota", {"monthly_events": 1})
        api.call("POST", "/v1/events", QUOTA_EVENT)
        api.call("PUT", f"/v1/event-types/{OUTBOX_TYPE}",
                 {"schema": {"required": ["n"]}, "validate": "reject"})
        api.call("POST", "/v1/imports", IMPORT)
        api.call("PATCH", f"/api/v1/app/{SVIX_APP}", {"uid": "renamed"})
        ids = create_endpoints(api, origin)
        paths = {name: f"/v1/endpoints/{id}" for name, id in ids.items()}
        api.call("POST", "/v1/sequence/raise", {"last": GLOBAL_FLOOR})
        api.call("POST", f"{paths['numbered']}/sequence/raise",
                 {"last": STREAM_FLOOR})
        directed = publish(api, db)
        for name in "declared", "templated":  # the second changes its partition
            api.call("PATCH", paths[name], {"order_group": "app"})
        api.call("POST", f"{paths['draining']}/delete-when-drained")

        def missed() -> bool:
            return api.call("GET", f"{paths['rejecting']}/missed")["count"] == 1

        await_quota(api, QUOTA_EVENT | {"id": None})
        poll(missed)
        recovery = "/v1/operations/" + api.call(
            "POST", f"{paths['rejecting']}/recover", {})["id"]
        poll(lambda: api.call("GET", recovery)["state"] == "done" and missed())
        for rows in ("source_row", "webhook_acceptance", "recipient",
                     "monthly_events", "stream_floor", "application_uid",
                     "imported_endpoint", "imported_application",
                     "history where sequence_offset > 0",
                     "event where original_type is not null",
                     "delivery where backoff_until is not null",
                     "endpoint_health where handover_until is not null"):
            poll(lambda: sql(db, f"select from postrider.{rows}"), lambda: rows)
        (incident,), = poll(lambda: sql(db, """
            select i.id::text from postrider.incident as i
            join postrider.endpoint as e on e.id = i.endpoint
            where e.uid = 'hook:rejecting' and i.stage = 'opened'"""))
    sql(db, "update postrider.delivery set due_at = '2200-01-01Z' "
            "where isfinite(due_at)")
    return {"origin": origin, "endpoints": ids, "directed": directed,
            "incident": incident, "history": history(db),
            "paths": [
                *paths.values(), recovery, f"{paths['rejecting']}/missed",
                f"{paths['numbered']}/sequence", f"/v1/events/{directed}",
                f"/v1/events/{directed}/routing?endpoint={ids['signed']}",
                "/v1/sources/partner:eu", f"/v1/event-types/{OUTBOX_TYPE}",
                "/api/v1/app/renamed",
                f"/api/v1/app/{SVIX_APP}/endpoint/{SVIX_ENDPOINT}"]}


def history(db: str) -> list[Any]:
    return json.loads(postrider("history", "list", "--json", db=db))["data"]


def check(test: TestCase, db: str, stored: dict[str, Any]) -> None:
    origin, received = test.enterContext(receiver({}))
    sql(db, "update postrider.endpoint set url = replace(url, %s, %s)",
        stored["origin"], origin)
    # Moves the dump's Retry-After and its month to the present.
    sql(db, "update postrider.delivery set due_at = now() + interval '1 hour' "
            "where backoff_until is not null")
    sql(db, "update postrider.monthly_events "
            "set month = date_trunc('month', now() at time zone 'UTC')")
    paths = {name: f"/v1/endpoints/{id}"
             for name, id in stored["endpoints"].items()}
    # Without the profile, whose values the endpoint has to keep.
    with node(db, OUTBOX) as api:
        watcher = api.call("POST", "/v1/endpoints", {
            "tenant": "postrider", "types": ["incident.*"],
            "url": f"{origin}/incidents",
            "filter": {"payload": {"uid": ["hook:rejecting"]}}})["id"]
        api.call("POST", f"{paths['rejecting']}/recover", {})
        api.call("POST", f"{paths['throttled']}/enable", {})
        check_new_requests(test, api, stored["directed"])
        for name in SETTINGS.keys() - FAILING.keys():
            api.call("POST", f"{paths[name]}/resume", {})
        poll(lambda: api.request("GET", paths["draining"]).status == 404)
        poll(lambda: sql(db, "select from outbox where published_at notnull"))
        # Citus cannot join the view with the endpoints.
        [(endpoints,)] = sql(db, "select array_agg(id) from postrider.endpoint "
                                 "where tenant = %s", TENANT)
        poll(lambda: "incidents" in received and not sql(db, """
            select from postrider.delivery_status
            where endpoint = any(%s) and state <> 'succeeded'""", endpoints),
             lambda: sorted(received))
        api.call("DELETE", f"/v1/endpoints/{watcher}")
        plain = api.call("PATCH", paths["declared"], {"profile": None})
        test.assertEqual((plain["headers"], plain["max_in_flight"]), ({}, 32))
    incidents = received.pop("incidents")
    test.assertEqual(
        [(one.headers["X-Postrider-Event-Type"],
          json.loads(one.body)["incident"]) for one in incidents],
        [("incident.resolved", stored["incident"])])
    test.assertEqual(list(differences(stored["history"], history(db))), [])
    check_requests(test, received)


def check_new_requests(test: TestCase, api: Client, directed: str) -> None:
    test.assertEqual([one["outcome"] for one in api.call(
        "POST", "/v1/imports", IMPORT)["results"]], ["unchanged"] * 2)
    test.assertEqual([post_webhook(api, 1), post_webhook(api, 2),
                      post_webhook(api, 3, "wrong")], [200, 200, 401])
    for one in (event("filtered", 2, "192.0.2.1"), event("filtered", 3),
                event("numbered", 2), event("draining", 2)):
        api.call("POST", "/v1/events", one)
    test.assertEqual([api.request("POST", "/v1/events", one).status for one in (
        event("filtered", 4) | {"kind": "command"},
        event(OUTBOX_TYPE) | {"payload": {}})], [422, 422])
    await_quota(api, QUOTA_EVENT)  # a duplicate, which is not counted
    api.call("POST", f"/v1/events/{directed}/replay", {})


def check_requests(test: TestCase, received: Requests) -> None:
    def number(request: Request) -> int:
        if request.headers["Content-Encoding"] == "gzip":
            return json.loads(gzip.decompress(request.body))["n"]
        body = json.loads(request.body)
        return body.get("data", body.get("payload", body))["n"]

    test.assertEqual(
        {name: list(map(number, found)) for name, found in received.items()},
        {name: [1] for name in SETTINGS} | {
            "filtered": [1, 3], "numbered": [1, 2], "chosen": [2, 2],
            "compressed": [1, 2]})
    first = {name: found[0] for name, found in received.items()}
    test.assertEqual((first["templated"].method, first["templated"].body),
                     ("PUT", b'{"text":"Number 1","n":1}'))
    body = first["signed"].body
    for name, headers in {
        "templated": {"X-Topic": "templated", "Authorization": "Key test-only"},
        "signed": {
            "Authorization": "Basic " + b64encode(b"ann:p@ss").decode(),
            "X-Hub-Signature-256":
                "sha256=" + hmac.digest(SECRET.encode(), body, "sha256").hex(),
            "X-Sig":
                hmac.digest(SECRET.encode(), b"POST\n" + body, "sha1").hex()},
        "declared": {"X-Acme-Version": "2"},
        "outbox": {"X-Postrider-Event-Type": "orders_line_item"},
        "throttled": {"X-Postrider-Attempt": "1"},
    }.items():
        test.assertEqual({one: first[name].headers[one] for one in headers},
                         headers)
    test.assertEqual(json.loads(first["extensions"].body)["priority"], 5)
    test.assertEqual([int(one.headers["X-Postrider-Stream-Sequence"])
                      for one in received["numbered"]],
                     [STREAM_FLOOR + 1, STREAM_FLOOR + 2])
    for name, found in received.items():
        for one in found:
            test.assertGreater(int(one.headers["X-Postrider-Sequence"]),
                               GLOBAL_FLOOR, name)
