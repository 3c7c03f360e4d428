"""Filters match an event by its type and by that of an earlier release."""
import base64
import hashlib
import hmac
import json
import unittest
from urllib.parse import urlencode

from filter_case import FilterCase
from harness import poll, sql
from webhook_case import SECRET, github, post

URL = "https://hooks.example/in/twilio"
RECEIPT = {"EventType": "READ", "MessageStatus": "read"}
OTHER_NAMES = [f"other.{number}" for number in range(20)]
# What `type` lists in filters that let the receipt through.
INCLUDING = {
    "former": ["READ"],
    "current": ["message.read"],
    "both": ["READ", "message.read"],
    "prefix": [{"prefix": "message."}],
    "wildcard": [{"wildcard": "RE*"}],
    "long_list": [*OTHER_NAMES, "READ"],
    "but_another": [{"anything-but": "SENT"}]}
EXCLUDING = {
    "another": ["SENT"],
    "but_former": [{"anything-but": "READ"}],
    "but_current": [{"anything-but": "message.read"}],
    "but_both": [{"anything-but": ["READ", "message.read"]}],
    "but_prefix": [{"anything-but": {"prefix": "message."}}],
    "but_long_list": [{"anything-but": [*OTHER_NAMES, "READ"]}]}
FILTERS = INCLUDING | EXCLUDING


class FormerTypes(FilterCase):
    def add_endpoints(self, filters):
        return {uid: self.endpoint(uid, {"type": values})
                for uid, values in filters.items()}

    def add_source(self, **fields):
        self.api.call("PUT", f"/v1/sources/{self.tenant}", {
            "tenant": self.tenant, "secret": SECRET} | fields)

    def receive(self, body, headers, query=""):
        """Returns the event that the tenant's source made of the request."""
        response = post(self.api.port, f"/in/{self.tenant}{query}", body,
                        headers)
        self.assertEqual(response.status, 200, response.body)
        return self.api.call(
            "GET", f"/v1/events?tenant={self.tenant}")["data"][0]

    def twilio(self, form, **fields):
        self.add_source(provider="twilio", public_url=URL, **fields)
        signed = URL + "".join(map("".join, sorted(form.items())))
        return self.receive(urlencode(form), {
            "Content-Type": "application/x-www-form-urlencoded",
            "X-Twilio-Signature": base64.b64encode(hmac.digest(
                SECRET.encode(), signed.encode(), "sha1")).decode()})

    def receivers(self):
        """One uid for each delivery of the tenant's only event."""
        uids, = self.routed().values()
        return sorted(uids)

    def test_either_name_includes_or_excludes(self):
        self.add_endpoints(FILTERS)
        self.assertEqual(self.twilio(RECEIPT)["type"], "message.read")
        self.assertEqual(self.receivers(), sorted(INCLUDING))

    def test_twilio_event_streams(self):
        def stream(*events):
            body = json.dumps([{"specversion": "1.0", "id": name, "type": kind}
                               for name, kind in events]).encode()
            query = "?bodySHA256=" + hashlib.sha256(body).hexdigest()
            return self.receive(body, {
                "X-Twilio-Signature": base64.b64encode(hmac.digest(
                    SECRET.encode(), (URL + query).encode(), "sha1")).decode()},
                query)

        kind = "com.twilio.messaging.inbound-message.received"
        endpoints = self.add_endpoints({
            "former": ["webhook"], "current": [kind], "other": ["batch"]})
        for uid, types in ("former", ["webhook"]), ("current", [kind]):
            self.api.call("PATCH", f"/v1/endpoints/{endpoints[uid]}",
                          {"types": types})
        self.add_source(provider="twilio", public_url=URL)
        first = stream(("EZ1", kind))
        self.assertEqual((first["type"], stream(("EZ1", kind))["id"]),
                         (kind, first["id"]))
        self.assertEqual(self.receivers(), ["current", "former"])
        mixed = stream(("EZ1", kind), ("EZ2", "a"), ("EZ3", "a"))
        self.assertEqual(mixed["type"], "batch")
        pair, again = (stream(("EZ1", kind), ("EZ2", kind)) for _ in range(2))
        self.assertEqual((pair["type"], again["id"]), (kind, pair["id"]))

    def test_a_large_payload(self):
        self.add_endpoints(FILTERS)
        self.twilio(RECEIPT | {"Body": "x" * 20_000})
        self.assertEqual(self.receivers(), sorted(INCLUDING))

    def test_a_batch_keeps_apart_events_with_and_without_a_former_type(self):
        self.add_endpoints({uid: FILTERS[uid]
                            for uid in ("former", "current", "but_former")})
        # A node's call, since requests share a batch only by chance.
        sql(self.db, """
            select from postrider.ingest_events(
              %s, %s, null, %s::bytea[], '{plain,receipt,last}',
              original_types => '{null,READ,null}')""",
            3 * [self.tenant], 3 * ["message.read"], 3 * [b"{}"])
        self.assertEqual(
            {key: set(uids) for key, uids in self.routed().items()},
            {"plain": {"current", "but_former"},
             "receipt": {"former", "current"},
             "last": {"current", "but_former"}})

    def test_subscriptions_combine_with_filters_on_the_other_name(self):
        for uid, types, listed in (
                ("a", ["READ"], "message.read"), ("b", ["message.*"], "READ"),
                ("c", ["READ", "message.read"], "READ"),
                ("d", ["SENT"], "READ")):
            endpoint = self.endpoint(uid, {"type": [listed]})
            self.api.call("PATCH", f"/v1/endpoints/{endpoint}",
                          {"types": types})
        self.twilio(RECEIPT)
        self.assertEqual(self.receivers(), ["a", "b", "c"])

    def test_other_fields_of_the_filter_still_apply(self):
        for uid, pattern in {
                "and": {"type": ["READ"], "kind": ["event"]},
                "and_not": {"type": ["READ"], "kind": ["command"]},
                "or": {"$or": [{"type": [{"anything-but": "READ"}]},
                               {"kind": ["event"]}]},
                "or_not": {"$or": [{"type": [{"anything-but": "READ"}]},
                                   {"kind": ["command"]}]}}.items():
            self.endpoint(uid, pattern)
        self.twilio(RECEIPT)
        self.assertEqual(self.receivers(), ["and", "or"])

    def test_both_names_have_the_prefix(self):
        self.add_endpoints({"former": ["my-app.READ"], "bare": ["READ"],
                            "current": ["my-app.message.read"]})
        self.twilio(RECEIPT, type_prefix="my-app")
        self.assertEqual(self.receivers(), ["current", "former"])

    def test_a_replay_uses_both_names(self):
        self.twilio(RECEIPT)
        self.add_endpoints(FILTERS)
        self.api.call("POST", "/v1/replays", {"filter": {
            "tenant": self.tenant, "status": "missing",
            "since": "2020-01-01T00:00:00Z"}})
        poll(self.receivers)
        self.assertEqual(self.receivers(), sorted(INCLUDING))

    def test_trials_searches_and_explanations_agree(self):
        endpoints = self.add_endpoints(dict.fromkeys(FILTERS, ["none"]))
        event = self.twilio(RECEIPT)["id"]
        for uid, values in FILTERS.items():
            pattern, matches = {"type": values}, uid in INCLUDING
            self.api.call("PATCH", f"/v1/endpoints/{endpoints[uid]}",
                          {"filter": pattern})
            tried = self.api.call("POST", f"/v1/events/{event}/match",
                                  {"filter": pattern})
            found = self.api.call("POST", "/v1/events/search",
                                  {"tenant": self.tenant, "filter": pattern})
            explained, = self.api.call(
                "GET", f"/v1/events/{event}/routing?endpoint={endpoints[uid]}"
            )["data"]
            with self.subTest(uid):
                self.assertEqual(
                    (tried["matches"], len(found["data"]), explained["result"]),
                    (True, 1, "no_record") if matches
                    else (False, 0, "filtered_out"))

    def test_filters_ignore_a_name_that_was_only_converted(self):
        name = "orders/line-item:v1"
        self.add_endpoints({"original": [name],
                            "converted": ["orders.line_item_v1"],
                            "but_original": [{"anything-but": name}]})
        self.add_source(provider="github")
        self.receive(b"{}", github(b"{}", event=name))
        self.assertEqual(self.receivers(), ["but_original", "converted"])


if __name__ == "__main__":
    unittest.main()
