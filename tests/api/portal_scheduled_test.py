"""A portal token learns nothing of a scheduled payload before it is due."""
import unittest

from harness import poll, sql
from insight_case import minutes_ago
from portal_case import PortalCase

SINCE = {"since": "2001-01-01T00:00:00Z"}
GUESS = {"payload": {"price": ["embargoed"]}}


class Scheduled(PortalCase):
    def setUp(self):
        super().setUp()
        self.hook = self.endpoint().split("/")[-1]
        self.event = self.api.call("POST", "/v1/events", {
            "tenant": self.tenant, "type": "a.b",
            "payload": {"price": "embargoed"},
            "headers": {"X-Price": "embargoed"},
            "deliver_at": minutes_ago(-60)})["id"]
        self.path = f"/v1/events/{self.event}"
        self.app = f"/api/v1/app/{self.tenant}"

    def oracles(self):
        """Whether each way of asking reveals the payload or headers."""
        guesser = self.allowed("POST", "/v1/endpoints",
                               self.draft(filter=GUESS))["id"]
        sql(self.db, "update postrider.endpoint set created_at = '2001-01-01'")

        def shows(method, path, body=None, word="embargoed"):
            return word.encode() in self.api.request(
                method, path, body, key=self.token).body

        return {
            path: shows("GET", path) for path in (
                self.path, self.path + "/payload", "/v1/events",
                "/v1/deliveries?include=event", self.app + "/msg",
                f"{self.app}/msg/{self.event}",
                f"{self.app}/endpoint/{self.hook}/msg")
        } | {
            str(body): shows("POST", "/v1/events/search", body, self.event)
            for body in ({"text": "embargoed"}, {"filter": GUESS},
                         {"filter": {"headers": {"x-price": ["embargoed"]}}})
        } | {
            "search": shows("POST", "/v1/events/search", {}),
            "match": shows("POST", self.path + "/match", {"filter": GUESS},
                           '"matches":true'),
            "routing": shows("GET", f"{self.path}/routing?endpoint={guesser}",
                             word="no_record")}

    def test_it_is_hidden_until_it_is_due(self):
        self.assertEqual([way for way, shows in self.oracles().items()
                          if shows], [])
        response = self.api.request("GET", self.path + "/payload",
                                    key=self.viewer)
        self.assertEqual((response.status, response.json()["code"]),
                         (409, "not_due"))
        self.refused("POST", self.path + "/preview", {"template": {}})
        key = self.api.call("POST", "/v1/api-keys", {
            "tenant": self.tenant, "scopes": ["read"]})["key"]
        self.assertEqual(self.api.call("GET", self.path + "/payload", key=key),
                         {"price": "embargoed"})
        sql(self.db, "update postrider.event set deliver_at = now() "
                     "where tenant = %s", self.tenant)
        self.assertEqual([way for way, shows in self.oracles().items()
                          if not shows], [])

    def test_it_cannot_be_sent_early(self):
        delivery = self.api.only_delivery(self.event)
        self.allowed("POST", delivery + "/cancel")
        later = self.allowed("POST", "/v1/endpoints", self.draft())["id"]
        for path in (delivery + "/retry", delivery + "/reset",
                     self.path + "/replay",
                     f"{self.app}/msg/{self.event}/endpoint/{later}/resend"):
            response = self.api.request("POST", path, key=self.token)
            self.assertEqual(response.status, 409, path)
        attempt, = self.allowed("GET", delivery + "/attempts")["data"]
        response = self.api.request(
            "GET", f"/v1/attempts/{attempt['id']}/request/body", key=self.token)
        self.assertEqual(response.status, 409)
        for path, body in (
                (f"/v1/endpoints/{self.hook}/recover", {}),
                *(("/v1/replays", {"filter": {"status": status}})
                  for status in ("any", "missing", "cancelled")),
                *((f"{self.app}/endpoint/{hook}/{action}", SINCE)
                  for action in ("recover", "replay-missing", "bulk-replay")
                  for hook in (self.hook, later))):
            self.allowed("POST", path, body)
            poll(lambda: not self.allowed(
                "GET", "/v1/operations?state=running")["data"])
        self.assertEqual([row["state"] for row in self.allowed(
            "GET", "/v1/deliveries")["data"]], ["cancelled"])
        self.assertEqual(self.received, [])


if __name__ == "__main__":
    unittest.main()
