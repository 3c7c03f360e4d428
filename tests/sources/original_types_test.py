"""A type that a source converts can be subscribed to under either name."""
import unittest

from harness import poll
from webhook_case import WebhookCase, github

NAME = "orders/line-item"
SUBSCRIPTIONS = {"written": [NAME], "pattern": ["orders/*"],
                 "dots": ["orders.*"], "underscores": ["orders_line_item"],
                 "both": [NAME, "orders.line_item", "orders_line_item"],
                 "similar": ["orders:line-item"]}


class OriginalTypes(WebhookCase):
    def setUp(self):
        super().setUp()
        self.node = self.start(self.source())
        self.api = self.node.api
        for path, types in SUBSCRIPTIONS.items():
            self.api.call("POST", "/v1/endpoints", {
                "tenant": "acme", "types": types,
                "url": f"{self.origin}/{path}"})

    def expect(self, sent_type, *paths):
        """The latest event, and its replay, reach exactly these endpoints."""
        self.delivered(len(paths))
        event = self.api.call("GET", "/v1/events?tenant=acme")["data"][0]
        self.api.call("POST", f"/v1/events/{event['id']}/replay")
        self.assertCountEqual(
            [(one.path[1:], one.headers["X-Postrider-Event-Type"])
             for one in self.delivered(2 * len(paths))],
            [(path, sent_type) for path in 2 * paths])
        self.received.clear()

    def cloud_event(self, **attributes):
        return self.api.request("POST", "/v1/events", {
            "specversion": "1.0", "id": "1", "source": "s", "type": NAME,
            "tenant": "acme", "data": {}} | attributes)

    def test_each_source_keeps_its_type_and_matches_both_names(self):
        self.put("shop.example:1")
        self.post("shop.example%3A1", b"{}", github(b"{}", event=NAME))
        self.expect("orders.line_item", "written", "pattern", "dots", "both")
        paths = "written", "pattern", "underscores", "both"
        self.cloud_event()
        self.expect("orders_line_item", *paths)
        self.cloud_event(id="2", deliverat="2020-01-01T00:00:00Z")
        self.expect("orders_line_item", *paths)
        self.insert({"id": "1", "type": NAME})
        self.expect("orders_line_item", *paths)

    def test_a_published_type_has_one_name(self):
        for name, paths in ((NAME, ("written", "pattern", "both")),
                            ("orders_line_item", ("underscores", "both"))):
            self.api.call("POST", "/v1/events", {
                "tenant": "acme", "type": name, "payload": {}})
            self.expect(name, *paths)

    def test_a_batch_keeps_apart_names_with_one_converted_type(self):
        self.api.call("POST", "/v1/endpoints", {
            "tenant": "acme", "types": [NAME], "url": self.origin + "/filter",
            "filter": {"type": ["orders_line_item"]}})
        self.insert({"id": "1", "type": "orders_line_item"},
                    {"id": "2", "type": NAME},
                    {"id": "3", "type": "orders:line-item"})
        self.assertCountEqual(
            [(one.path, one.headers["X-Postrider-Event-Key"])
             for one in self.delivered(10)
             if one.path not in ("/both", "/underscores")],
            [("/written", "2"), ("/pattern", "2"), ("/filter", "2"),
             ("/similar", "3")])

    def test_the_schemas_of_both_names_apply(self):
        for name, field in (NAME, "new"), ("orders_line_item", "old"):
            self.api.call("PUT", f"/v1/event-types/{name}", {
                "validate": "reject", "schema": {"required": [field]}})
        for field in "new", "old":
            self.assertEqual(self.cloud_event(data={field: 1}).status, 422)
        self.assertEqual(self.cloud_event(data={"new": 1, "old": 1}).status,
                         201)
        self.insert({"id": "1", "type": NAME, "payload": '{"old": 1}'})
        self.assertIn("schema", poll(self.node.failures)["1"])


if __name__ == "__main__":
    unittest.main()
