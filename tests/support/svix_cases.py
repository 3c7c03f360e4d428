"""What Postrider and Svix's server must do alike; both run these tests."""
import base64
import hmac
import http.client
import json
import subprocess
import tempfile
import uuid
from contextlib import closing
from datetime import datetime

from harness import TIMEOUT, Response, poll

# The first test vector of RFC 8032.
SEED = bytes.fromhex(
    "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60")
PUBLIC = bytes.fromhex(
    "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a")
PRIVATE_KEY = "whsk_" + base64.b64encode(SEED + PUBLIC).decode()
PUBLIC_KEY = "whpk_" + base64.b64encode(PUBLIC).decode()
SECRET = "whsec_" + "e" * 32
ALLOW_ORIGIN = "Access-Control-Allow-Origin"


def verifies(key, webhook):
    raw = base64.b64decode(key.partition("_")[2])
    signed = "{svix-id}.{svix-timestamp}.".format_map(
        webhook.headers).encode() + webhook.body
    entries = [(entry.split(",")[0], base64.b64decode(entry.split(",")[1]))
               for entry in webhook.headers["svix-signature"].split()]
    if key.startswith("whsec_"):
        return ("v1", hmac.digest(raw, signed, "sha256")) in entries
    return any(verifies_ed25519(raw, signed, signature)
               for version, signature in entries if version == "v1a")


def verifies_ed25519(key, signed, signature):
    der = bytes.fromhex("302a300506032b6570032100") + key
    with tempfile.TemporaryDirectory() as folder:
        for name, data in ("key", der), ("text", signed), ("sig", signature):
            with open(f"{folder}/{name}", "wb") as file:
                file.write(data)
        return subprocess.run(
            "openssl pkeyutl -verify -pubin -keyform DER -inkey key -rawin "
            "-in text -sigfile sig".split(),
            cwd=folder, capture_output=True).returncode == 0


def from_page(api, method, path, headers=None):
    """A request from a page of another origin, without a default key."""
    with closing(http.client.HTTPConnection(
            "127.0.0.1", api.port, timeout=TIMEOUT)) as connection:
        connection.request(method, path, None,
                           {"Origin": "https://app.example", **(headers or {})})
        response = connection.getresponse()
        return Response(response.status, response.headers, response.read())


def preflight(api, method, path):
    return from_page(api, "OPTIONS", path, {
        "Access-Control-Request-Method": method,
        "Access-Control-Request-Headers": "authorization"})


class Script(dict):
    """For `receiver`: a path gets its listed statuses in turn, then 204."""

    def get(self, path, default):
        statuses = super().get(path)
        return statuses.pop(0) if statuses else default


class SvixCases:
    """Needs `api`, and the `origin`, `received` and `script` of a receiver that
    gets operational events at /operational."""

    def retry_five_times(self, endpoint):
        """Gives the endpoint six attempts in quick succession."""

    def setUp(self):
        self.uid = uuid.uuid4().hex
        self.app_id = self.api.call("POST", "/api/v1/app", {
            "name": "Acme", "uid": self.uid})["id"]
        self.app = f"/api/v1/app/{self.uid}"
        self.hook = f"{self.app}/endpoint/hook"

    def create(self, **fields):
        return self.api.call("POST", f"{self.app}/endpoint", {
            "url": f"{self.origin}/{self.uid}", "uid": "hook", **fields})

    def send(self, **fields):
        return self.api.call("POST", f"{self.app}/msg", {
            "eventType": "a.b", "payload": {"n": 1}, **fields})["id"]

    def deliver(self):
        message = self.send()
        return poll(lambda: [each for each in self.received
                             if each.headers["svix-id"] == message])[0]

    def expect_signed_by(self, *keys):
        """A change of keys takes a moment to reach the sender."""
        def matches():
            webhook = self.deliver()
            return all(verifies(key, webhook) == (key in keys)
                       for key in {SECRET, PUBLIC_KEY, *keys})
        poll(matches)
        self.assertEqual(self.api.call("GET", f"{self.hook}/secret"),
                         {"key": keys[0]})

    def rotate(self, key, grace):
        self.api.call("POST", f"{self.hook}/secret/rotate",
                      {"key": key, "gracePeriodSeconds": grace})

    def operational(self):
        bodies = (json.loads(each.body) for each in list(self.received)
                  if each.path == "/operational")
        return [body for body in bodies if body["data"]["appId"] == self.app_id]

    def event(self, name, **fields):
        """Waits for the only such operational event, and returns its data."""
        [body] = poll(lambda: [
            body for body in self.operational()
            if body["type"] == name and fields.items() <= body["data"].items()])
        self.assertEqual(set(body), {"type", "data"})
        return body["data"]

    def test_ping_and_the_document_need_no_key(self):
        for method in "GET", "HEAD":
            for path in "/api/v1/health/ping", "/api/v1/health/ping/":
                self.assertEqual(from_page(self.api, method, path).status, 204)
        document = from_page(self.api, "GET", "/api/v1/openapi.json").json()
        self.assertIn("post", document["paths"]["/api/v1/app"])

    def test_an_ed25519_key_signs_and_only_its_public_half_is_shown(self):
        self.create(secret=PRIVATE_KEY)
        self.expect_signed_by(PUBLIC_KEY)
        self.assertRegex(self.deliver().headers["svix-signature"], r"^v1a,\S+$")
        mismatched = "whsk_" + base64.b64encode(SEED + SEED).decode()
        for key in mismatched, "whsk_AAAA", PUBLIC_KEY:
            for path, body in ((f"{self.hook}/secret/rotate", {"key": key}),
                               (f"{self.app}/endpoint",
                                {"url": self.origin, "secret": key})):
                self.assertEqual(self.api.request("POST", path, body).status,
                                 422, body)

    def test_the_other_kind_of_key_signs_during_its_grace_period(self):
        self.create(secret=SECRET)
        self.expect_signed_by(SECRET)
        self.rotate(PRIVATE_KEY, 0)
        self.expect_signed_by(PUBLIC_KEY)
        self.rotate(SECRET, 1)
        self.expect_signed_by(SECRET)
        self.rotate(PRIVATE_KEY, 600)
        self.expect_signed_by(PUBLIC_KEY, SECRET)

    def test_a_secret_has_up_to_75_bytes(self):
        first, second = "whsec_" + "a" * 100, "whsec_" + "b" * 100
        self.create(secret=first)
        self.rotate(second, 600)
        self.expect_signed_by(second, first)
        self.assertEqual(self.api.request("POST", f"{self.hook}/secret/rotate",
                                          {"key": second + "bbbb"}).status, 422)

    def listed(self, path, channel):
        """The message ids of all pages of one row each."""
        ids, iterator = [], ""
        for _ in range(20):
            page = self.api.call(
                "GET", f"{path}?limit=1&channel={channel}{iterator}")
            ids += [row.get("msgId", row["id"]) for row in page["data"]]
            if page["done"]:
                return sorted(ids)
            iterator = f"&iterator={page['iterator']}"
        self.fail(f"{path} does not end")

    def test_lists_by_channel(self):
        self.create()
        sent = {self.send(channels=channels): channels or [] for channels in (
            ["eu"], ["eu.west"], None, ["us", "eu"], ["EU"], ["us"])}
        attempts = f"{self.app}/attempt/endpoint/hook"
        poll(lambda: len(self.api.call("GET", attempts)["data"]) == len(sent))
        first = next(iter(sent))
        for path, among in ((f"{self.app}/msg", sent), (attempts, sent),
                            (f"{self.hook}/msg", sent),
                            (f"{self.app}/attempt/msg/{first}", [first])):
            for channel in "eu", "us", "west", "svix-channels":
                self.assertEqual(
                    self.listed(path, channel),
                    sorted(id for id in among if channel in sent[id]),
                    (path, channel))
            self.assertIn(self.api.request("GET", f"{path}?channel=a,b").status,
                          (400, 422))

    def test_an_applications_uid_changes(self):
        self.create()
        new, taken = f"new-{self.uid}", f"taken-{self.uid}"
        self.api.call("POST", "/api/v1/app", {"name": "B", "uid": taken})
        self.assertEqual(
            self.api.request("PATCH", self.app, {"uid": taken}).status, 409)
        changed = self.api.call("PATCH", self.app, {"uid": new})
        self.assertEqual((changed["id"], changed["uid"]), (self.app_id, new))
        self.app = f"/api/v1/app/{new}"
        self.assertEqual(self.deliver().path, f"/{self.uid}")
        again = {"name": "B", "uid": new}
        self.assertEqual(
            self.api.request("POST", "/api/v1/app", again).status, 409)
        for method, path in (("POST", "/api/v1/app?get_if_exists=true"),
                             ("PUT", self.app)):
            self.assertEqual(self.api.call(method, path, again)["id"],
                             self.app_id)
        self.assertIsNone(
            self.api.call("PATCH", self.app, {"uid": None}).get("uid"))
        self.assertEqual(self.api.request("GET", self.app).status, 404)

    def test_a_page_calls_the_api_with_a_portal_token(self):
        self.create()
        token = self.api.call(
            "POST", f"/api/v1/auth/app-portal-access/{self.uid}", {})["token"]
        for response in (preflight(self.api, "PATCH", self.hook),
                         from_page(self.api, "GET", self.hook,
                                   {"Authorization": f"Bearer {token}"})):
            self.assertIn(response.status, (200, 204))
            self.assertEqual(response.headers.get_all(ALLOW_ORIGIN), ["*"])
        self.api.call("PATCH", self.hook, {"channels": ["eu"]}, key=token)
        for method, path, body in (
                ("GET", "/api/v1/app", None), ("DELETE", self.app, None),
                ("POST", f"{self.app}/msg", {"eventType": "a", "payload": {}})):
            self.assertEqual(
                self.api.request(method, path, body, key=token).status, 403)

    def test_operational_events_of_an_endpoint(self):
        data = {"appId": self.app_id, "appUid": self.uid,
                "endpointId": self.create()["id"], "endpointUid": "hook"}
        self.assertEqual(self.event("endpoint.created"), data)
        self.rotate(SECRET, 0)
        self.assertEqual(self.event("endpoint.updated"), data)
        self.api.call("PATCH", self.hook, {"uid": None})
        data["endpointUid"] = None
        self.assertEqual(self.event("endpoint.updated", endpointUid=None), data)
        self.api.call("DELETE", f"{self.app}/endpoint/{data['endpointId']}")
        self.assertEqual(self.event("endpoint.deleted"), data)

    def test_operational_events_of_attempts(self):
        endpoint = self.create()["id"]
        self.retry_five_times(endpoint)
        for failures, event_id, events in (
                (3, None, {}),
                (4, None, {"failing": 503, "recovered": 204}),
                (6, "order-1", {"failing": 503, "exhausted": 505})):
            self.script[f"/{self.uid}"] = [*range(500, 500 + failures)]
            message = self.send(eventId=event_id)
            poll(lambda: min(failures + 1, 6) == sum(
                each.headers["svix-id"] == message for each in self.received))
            for name, status in events.items():
                data = self.event(f"message.attempt.{name}", msgId=message)
                last = data.pop("lastAttempt")
                self.assertEqual(data, {
                    "appId": self.app_id, "appUid": self.uid, "msgId": message,
                    "msgEventId": event_id, "endpointId": endpoint})
                attempt = self.api.call(
                    "GET", f"{self.app}/msg/{message}/attempt/{last['id']}")
                self.assertEqual(attempt["responseStatusCode"], status)
                self.assertAlmostEqual(
                    datetime.fromisoformat(last.pop("timestamp")).timestamp(),
                    datetime.fromisoformat(attempt["timestamp"]).timestamp(), 2)
                self.assertEqual(last, {"id": attempt["id"],
                                        "responseStatusCode": status})
        self.assertEqual(sum(body["type"].startswith("message.")
                             for body in self.operational()), 4)
