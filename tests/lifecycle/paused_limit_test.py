"""`health.paused_max` bounds the backlog of a paused endpoint."""
import json
import unittest

from harness import poll_equal, receiver, sql
from node_case import NodeCase


class PausedLimit(NodeCase):
    settings = ("health.paused_max=3",)

    def test_only_the_newest_deliveries_are_kept(self):
        origin, received = self.enterContext(receiver({}))
        path = "/v1/endpoints/" + self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "url": origin, "types": ["*"]})["id"]
        self.api.call("POST", f"{path}/pause", {})
        self.api.call("POST", "/v1/events/batch", [
            {"tenant": self.tenant, "type": "a.b", "payload": n}
            for n in range(8)])
        poll_equal(lambda: sql(self.db, "select reason from postrider.attempt"),
                   [("evicted",)] * 5)
        self.api.call("POST", f"{path}/resume", {})
        poll_equal(lambda: [json.loads(one.body) for one in received],
                   [5, 6, 7])


if __name__ == "__main__":
    unittest.main()
