"""GET /v1/endpoints/{id}/health/history."""
import unittest

from harness import poll, sql
from insight_case import InsightCase

HISTORY = "/v1/endpoints/{id}/health/history"


class HealthHistory(InsightCase):
    def changes(self, endpoint, **query):
        return [(row["from"], row["to"], row["cause"], row["origin"],
                 row.get("reason"))
                for row in self.get(HISTORY, endpoint, **query)["data"]]

    def test_records_the_circuit_breaker_and_operators(self):
        self.start("health.min_outage=1s")
        endpoint = self.endpoint("/503", ordering="none")
        self.assertEqual(self.changes(endpoint), [])
        # More than the probes use up, or the circuit could close as idle.
        sql(self.db, "select postrider.publish('acme', 'a', '1') "
            "from generate_series(1, 300)")
        self.degrade(endpoint)
        del self.statuses["/503"]
        poll(lambda: len(self.changes(endpoint)) == 2)
        self.act(endpoint, "pause", reason="maintenance")
        self.act(endpoint, "pause", reason="no change")
        self.act(endpoint, "disable", reason="unpaid")
        self.act(endpoint, "resume")
        self.assertEqual(self.changes(endpoint, by="acme"), [
            ("paused", "disabled", "operator", "operator", None),
            ("healthy", "disabled", "operator", "operator", "unpaid"),
            ("healthy", "paused", "operator", "operator", "maintenance"),
            ("degraded", "healthy", "trial", "engine", None),
            ("healthy", "degraded", "threshold", "engine", None)])
        self.assertIn("unpaid", self.cli("endpoints", "history", endpoint))
        self.refused(404, "not found", HISTORY.format(id=endpoint), "other")

    def test_is_bounded_and_deleted_with_its_endpoint(self):
        self.start("node.role=api")
        endpoint, bystander = self.endpoint(), self.endpoint(tenant="other")
        self.act(bystander, "pause")
        for number in range(55):
            self.act(endpoint, "pause", reason=str(number))
            self.act(endpoint, "resume")
        page = self.get(HISTORY, endpoint, limit=60)
        rest = self.get(HISTORY, endpoint, cursor=page["next_cursor"])
        self.assertEqual((len(rest["data"]), rest["has_more"]), (40, False))
        self.assertEqual(rest["data"][-1]["reason"], "5")
        self.api.call("DELETE", "/v1/tenants/acme?endpoints=delete")
        self.refused(404, "not found", HISTORY.format(id=endpoint))
        count = "select count(*) from postrider.health_change"
        self.assertEqual(sql(self.db, count), [(1,)])
        sql(self.db, "update postrider.health_change "
            "set at = now() - interval '31 d'")
        self.start("node.name=second", "node.role=api", "retention.every=1s")
        poll(lambda: sql(self.db, count) == [(0,)])


if __name__ == "__main__":
    unittest.main()
