"""The condition of outbox and webhook sources."""
import unittest

from harness import poll, sql
from webhook_case import WebhookCase


class Conditions(WebhookCase):
    def reaches(self, source, **expected):
        def shown():
            condition = self.node.status(source).get("condition", {})
            return {name: condition.get(name) for name in expected}

        self.eventually(shown, expected)
        return self.node.status(source)["condition"]

    def listed(self, key=""):
        return [row["id"] for row in self.node.api.call(
            "GET", "/v1/problems?kind=source", key=key)["data"]]

    def test_failed_rows_and_errors_of_an_outbox(self):
        sql(self.app, "create table second (like outbox including all);"
            "insert into second (id, type, payload) values ('1', 'a b!', '2')")
        self.insert({"id": "1", "tenant": "nobody"},
                    {"id": "2", "tenant": "nobody"})
        self.node = self.start(
            self.source() + self.source(name="strict", table="second",
                                        strict=True))
        sql(self.app, "insert into second (id, tenant, type, payload) "
            "values ('2', 'nobody', 'a', '2')")
        self.reaches("shop", state="failing", cause="failed_rows", affected=2,
                     action="retry_rows")
        self.reaches("strict", state="blocked", cause="failed_row")
        self.assertEqual(self.listed(), ["strict", "shop"])
        reader = self.node.api.call("POST", "/v1/api-keys",
                                    {"scopes": ["read"]})["key"]
        self.assertEqual(self.listed(reader), [])

        self.node.api.call("PUT", "/v1/tenants/nobody", {})
        self.node.api.call("POST", "/v1/sources/shop/retry", {"all": True})
        self.reaches("shop", state="ok")
        sql(self.app, "alter table outbox rename to moved")
        self.assertIn("outbox", self.reaches(
            "shop", state="failing", cause="source_error")["message"])
        sql(self.app, "alter table moved rename to outbox")
        self.reaches("shop", state="ok")

        self.node.reload(self.source(tenant="nobody"))
        self.reaches("strict", state="failing", cause="no_owner")
        self.node.api.call("DELETE", "/v1/sources/strict")
        self.eventually(self.listed, [])

    def test_rejections_count_until_another_node_accepts_a_request(self):
        self.node = self.start("")
        other = self.start("", name="b")
        for name in "wrong", "scanned":
            self.put(name)
        self.assertEqual(self.status_with("scanned", "guess"), 401)
        self.rejections("scanned")  # writes them
        self.assertEqual(self.status_with("scanned"), 200)
        for _ in range(5):
            self.assertEqual(self.status_with("wrong", "old secret"), 401)
        found = self.reaches("wrong", state="failing", lost=5,
                             cause="rejected_requests")
        self.assertIn("bad signature", found["message"])
        self.eventually(self.listed, ["wrong"])
        self.node.api.call("PUT", "/v1/sources/wrong", self.node.status("wrong")
                           | {"secret": "old secret"})
        self.assertTrue(poll(
            lambda: self.status_with("wrong", "old secret", other) == 200))
        self.eventually(self.listed, [])


if __name__ == "__main__":
    unittest.main()
