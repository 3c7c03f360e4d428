"""Which endpoints get an event, whatever its payload and however it arrives."""
import json
import unittest

import psycopg2
from filter_case import FilterCase
from harness import poll, sql

GERMAN = {"payload": {"country": ["DE"]}}


class RoutingTest(FilterCase):
    def send(self, key, payload, **fields):
        return self.api.call("POST", "/v1/events", {
            "tenant": self.tenant, "type": "order.paid", "id": key,
            "payload": payload, **fields})

    def test_matches_payload_headers_and_type(self):
        for uid, pattern in {
                "all": None,
                "big": {"payload": {"country": ["DE"],
                                    "total": [{"numeric": [">", 100]}]}},
                "dots": {"payload.user.id": [7]},
                "header": {"headers": {"X-Region": [{"prefix": "eu-"}]}},
                "line": {"payload": {"lines": {"sku": ["A"], "qty": [2]}}},
                "or": {"$or": [{"type": [{"suffix": ".refunded"}]},
                               {"payload": {"rush": [True]}}]}}.items():
            self.endpoint(uid, pattern)
        first = self.send("1", {"country": "DE", "total": 100.5, "rush": True})
        self.send("2", {"country": "DE", "total": "101", "user": {"id": 7}},
                  headers={"x-REGION": "eu-west"})
        self.send("3", {"user.id": 7, "lines": [{"sku": "A", "qty": 1},
                                                {"sku": "B", "qty": 2}]})
        self.send("4", {"lines": [{"sku": "A", "qty": 2}]},
                  type="order.refunded")
        self.assertEqual(self.routed(), {
            "1": ["all", "big", "or"], "2": ["all", "dots", "header"],
            "3": ["all", "dots"], "4": ["all", "line", "or"]})
        self.assertEqual(first["deliveries"], 3)

    def test_a_batch_with_long_payloads_is_filtered(self):
        self.endpoint("de", GERMAN)
        self.endpoint("all", None)
        self.api.call("POST", "/v1/events/batch", [
            {"tenant": self.tenant, "type": "order.paid", "id": country,
             "payload": {"country": country, "text": "x" * 20_000}}
            for country in ("DE", "FR")])
        self.assertEqual(self.routed(), {"DE": ["all", "de"], "FR": ["all"]})

    def test_no_payload_fails_the_transaction(self):
        self.endpoint("de", GERMAN)
        self.endpoint("none", {"payload": {"country": [{"exists": False}]}})
        self.endpoint("big", {"payload": {"n": [{"numeric": [">", 1e300]}]}})
        self.endpoint("pair", {"payload": {"x": ["\U0001f600\\u0000"]}})
        for payload, expected in (
                (rb'{"country":"DE","x":"\u0000"}', {"de"}),
                (rb'{"country":"D\u0000E"}', set()),
                (rb'{"country":"DE","\ud800":"\uDC00"}', {"de"}),
                (rb'{"x":"\ud83d\ude00\\u0000","y":"\u0000"}',
                 {"none", "pair"}),
                (b'{"country":"DE","n":1e999999999999}', {"de", "big"}),
                (b'{"country":"DE","n":1E-99999 }', {"de"}),
                (b'\xef\xbb\xbf{"country":"DE"}', {"de"}),
                (b'{"country":"FR","country":"DE"}', {"de"}),
                (b'[{"country":"DE"}]', {"de"}),
                (b'{"country":{"DE":1}}', {"none"}),
                (b"[" * 200_000 + b"]" * 200_000, {"none"}),
                (b"country=DE", {"none"}), (b"\xff\x00", {"none"}),
                (b"null", {"none"}), (b"", {"none"})):
            with self.subTest(payload=payload[:50]):
                self.assertEqual(self.publish(payload), expected)

    def test_the_work_for_one_filter_is_bounded(self):
        self.endpoint("de", {"payload": {
            "country": ["DE"] + [str(n) for n in range(200)]}})
        self.endpoint("one", {"payload": {"ids": [7]}})
        many = self.endpoint("many", {"payload": {"ids": [
            {"numeric": ["=", n]} for n in range(7, 207)]}})
        for ids in ([0] * 100_000 + [7], [[[0] * 100_000 + [7]]]):
            payload = json.dumps({"country": "DE", "ids": ids}).encode()
            self.assertEqual(self.publish(payload), {"de", "one"})
        key = next(iter(self.routed()))
        tried = self.api.call(
            "POST", f"/v1/events/{key}/match?tenant={self.tenant}",
            {"endpoint": many})
        self.assertEqual((tried["matches"], tried["reason"]),
                         (False, "too_many_values"))

    def test_a_command_needs_one_matching_endpoint(self):
        self.endpoint("de", GERMAN)
        self.endpoint("fr", {"payload": {"country": ["FR"]}})
        self.assertEqual(self.publish(b'{"country":"FR"}', "command"), {"fr"})
        with self.assertRaisesRegex(psycopg2.Error, "has 0 receivers"):
            self.publish(b'{"country":"IT"}', "command")

    def test_a_disabled_endpoint_records_only_what_matches(self):
        de = self.endpoint("de", GERMAN)
        self.api.call("POST", f"/v1/endpoints/{de}/disable", {})
        for country, deliveries in (("DE", 1), ("FR", 0)):
            self.publish(json.dumps({"country": country}).encode())
            self.assertEqual(sql(self.db, """
                select count(a.delivery) from postrider.event v
                left join postrider.any_attempt a on a.event = v.id
                where v.tenant = %s and position(%s in v.payload) > 0""",
                                 self.tenant, country.encode()),
                             [(2 * deliveries,)])

    def test_replay_applies_the_current_filter(self):
        self.send("de", {"country": "DE"})
        french = self.send("fr", {"country": "FR"})
        de = self.endpoint("de", GERMAN)

        def replay(path, body):
            operation = self.api.call("POST", path, body)
            poll(lambda: self.api.call(
                "GET", f"/v1/operations/{operation['id']}")["state"] == "done")

        missing = {"filter": {"endpoint": de, "status": "missing"}}
        self.assertEqual(self.api.call(
            "POST", "/v1/replays",
            missing | {"dry_run": True})["would_replay"], 1)
        replay("/v1/replays", missing)
        replay(f"/v1/events/{french['id']}/replay", {})
        self.assertEqual(self.routed(), {"de": ["de"], "fr": []})
        replay(f"/v1/events/{french['id']}/replay", {"endpoint_ids": [de]})
        self.assertEqual(self.routed()["fr"], ["de"])

    def test_svix_channels_share_the_filter(self):
        app = f"/api/v1/app/{self.tenant}"
        self.endpoint("all", None)
        de = self.endpoint("de", GERMAN)
        changed = self.api.call("PATCH", f"{app}/endpoint/de",
                                {"channels": ["a", "b"]})
        self.assertEqual(changed["channels"], ["a", "b"])
        for key, channels, country in (("1", ["x", "b"], "DE"),
                                       ("2", ["ab"], "DE"), ("3", None, "DE"),
                                       ("4", ["a"], "FR")):
            self.api.call("POST", f"{app}/msg", {
                "eventType": "a", "eventId": key, "channels": channels,
                "payload": {"country": country}})
            self.assertEqual(
                self.api.call("GET", f"{app}/msg/{key}")["channels"], channels)
        self.assertEqual(self.routed(), {
            "1": ["all", "de"], "2": ["all"], "3": ["all"], "4": ["all"]})
        self.api.call("PATCH", f"{app}/endpoint/de", {"channels": None})
        self.assertEqual(
            self.api.call("GET", f"/v1/endpoints/{de}")["filter"], GERMAN)

    def test_trying_a_filter_stays_within_the_tenant(self):
        path = f"/v1/events/{self.send('1', {'country': 'DE'})['id']}/match"
        own = self.endpoint("fr", {"payload": {"country": ["FR"]}})
        self.assertTrue(
            self.api.call("POST", path, {"filter": GERMAN})["matches"])
        self.assertFalse(
            self.api.call("POST", path, {"endpoint": own})["matches"])
        self.setUp()
        key = self.api.call("POST", "/v1/api-keys", {
            "name": "k", "scopes": ["manage"], "tenant": self.tenant})["key"]
        for body, with_key, status in (
                ({"filter": GERMAN}, key, 404),
                ({"endpoint": self.endpoint("de", GERMAN)}, "", 404),
                ({"filter": GERMAN, "endpoint": own}, "", 422), ({}, "", 422)):
            self.assertEqual(
                self.api.request("POST", path, body, with_key).status, status)


if __name__ == "__main__":
    unittest.main()
