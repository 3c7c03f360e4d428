"""GET /v1/search, and the text and id filters of GET /v1/endpoints."""
import json
import unittest
from contextlib import closing
from http.client import HTTPConnection

from harness import sql
from insight_case import InsightCase, TenantInsightCase


class EndpointFilters(TenantInsightCase):
    def setUp(self):
        super().setUp()
        self.billing = self.endpoint("/Billing", types=["invoice.*"])
        self.shop = self.endpoint("/b", uid="Shop_EU", description="100% Café")
        self.foreign = self.endpoint("/billing", self.other)

    def listed(self, **query):
        return [row["id"] for row in self.get("/v1/endpoints", **query)["data"]]

    def test_text_matches_url_description_and_uid(self):
        self.assertEqual(self.listed(q=" BILL "), [self.foreign, self.billing])
        for text in "shop_e", "0% café", "%", "_":
            self.assertEqual(self.listed(q=text), [self.shop], text)
        self.assertEqual(self.listed(q="bill", by=self.tenant), [self.billing])
        self.assertEqual(self.listed(q="bill", type="a.b"), [self.foreign])
        self.act(self.billing, "pause")
        self.assertEqual(self.listed(q="bill", health="paused"), [self.billing])
        self.assertIn(self.shop, self.cli("endpoints", "list", "--q", "shop"))
        self.refused(400, "2048", "/v1/endpoints", q="x" * 2049)

    def test_a_text_search_continues_after_its_limit(self):
        sql(self.db, "alter table postrider.endpoint alter id restart 300000")
        newest = self.endpoint("/billing")
        page = self.get("/v1/endpoints", q="billing")
        self.assertEqual([row["id"] for row in page["data"]], [newest])
        rest = self.get("/v1/endpoints", q="billing",
                        cursor=page["next_cursor"])
        self.assertEqual((len(rest["data"]), rest["has_more"]), (2, False))

    def test_ids(self):
        ids = f"{self.billing}, {self.foreign},ep_{'0' * 26},"
        self.assertEqual(self.listed(ids=ids), [self.foreign, self.billing])
        self.assertEqual(self.listed(ids=ids, by=self.tenant), [self.billing])
        self.assertEqual(self.listed(ids=ids, type="a.b"), [self.foreign])
        self.assertEqual(self.listed(ids=ids, q="shop"), [])
        self.refused(400, "ep_", "/v1/endpoints", ids="shop")
        self.refused(400, "1 to 100", "/v1/endpoints", ids=",")
        self.refused(400, "1 to 100", "/v1/endpoints",
                     ids=",".join([self.shop] * 101))


class Search(TenantInsightCase):
    def found(self, text, **query):
        return [tuple(row[name] for name in ("kind", "id", "tenant", "label"))
                for row in self.get("/v1/search", q=text, **query)["data"]]

    def test_every_id_is_found_only_by_its_tenant(self):
        endpoint = self.endpoint(uid="shop")
        event = self.send(id="order-7")
        attempt, = self.attempts()
        operation = self.api.call("POST", "/v1/replays", {
            "filter": {"tenant": self.tenant}})["id"]
        url = self.origin + "/ok"
        for text, kind, name, label in (
                (event, "event", event, "order.paid"),
                (event.upper(), "event", event, "order.paid"),
                ("order-7", "event", event, "order.paid"),
                (self.received[0].headers["webhook-id"], "delivery",
                 attempt["delivery"], "order.paid"),
                (attempt["id"], "attempt", attempt["id"], "order.paid"),
                (endpoint, "endpoint", endpoint, url),
                ("shop", "endpoint", endpoint, url),
                (url, "endpoint", endpoint, url),
                (operation, "operation", operation, "replay"),
                (self.tenant, "tenant", self.tenant, "Acme")):
            with self.subTest(text):
                expected = [(kind, name, self.tenant, label)]
                for pasted in "{}", ' "{}",\n', "“ {} ”", "`{}`\u00a0":
                    self.assertEqual(self.found(pasted.format(text)), expected)
                self.assertEqual(self.found(text, by=self.tenant), expected)
                self.assertEqual(self.found(text, by=self.other), [])
                self.assertEqual(self.found(text, tenant=self.other), [])
        self.assertEqual(self.found("order"), [])
        self.assertIn(event, self.cli("search", "order-7"))
        self.refused(403, self.other, "/v1/search", self.other, q="x",
                     tenant=self.tenant)
        self.refused(400, "required", "/v1/search")
        self.refused(400, "2048", "/v1/search", q="x" * 2049)

    def test_a_producers_id_in_every_stored_form_and_tenant(self):
        sql(self.db, """insert into postrider.source
            (name, kind, owner_name, expires_at, state)
            values ('shop', 'postgresql', 'a', now(), 'running')""")
        self.api.call("PUT", "/v1/sources/hooks", {
            "tenant": self.tenant, "provider": "github", "secret": "s"})
        events = [self.send(self.other, id="17"), self.api.call(
            "POST", "/v1/events",
            {"tenant": self.tenant, "type": "a", "payload": 1},
            idempotency_key="17")["id"]]
        for number, key in enumerate(("outbox:shop:17", "webhook hooks 17")):
            events.append(self.send(id=f"k{number}"))
            sql(self.db,
                "update postrider.event_key set key = %s where key = %s",
                key, f"k{number}")
        self.api.call("POST", f"/api/v1/app/{self.tenant}/msg",
                      {"eventType": "a", "payload": {}}, idempotency_key="17")
        found = [row[1] for row in self.found("17")]
        self.assertEqual(len(found), 5)
        self.assertLess(set(events), set(found))
        self.assertEqual([row[1] for row in self.found("17", by=self.other)],
                         events[:1])

    def test_a_cloud_event_by_source_and_id(self):
        key = self.api.call("POST", "/v1/api-keys", {
            "tenant": self.tenant, "scopes": ["ingest"]})["key"]
        with closing(HTTPConnection("127.0.0.1", self.api.port)) as connection:
            connection.request("POST", "/v1/events", "{}", {
                "Authorization": f"Bearer {key}", "ce-specversion": "1.0",
                "Content-Type": "application/json", "ce-type": "a.b",
                "ce-source": "/shop", "ce-id": "17"})
            event = json.load(connection.getresponse())["id"]
        self.assertEqual(self.found("/shop 17"),
                         [("event", event, self.tenant, "a.b")])

    def test_a_reused_tenant_id_finds_nothing_old(self):
        endpoint = self.endpoint(uid="shop")
        event = self.send(id="order-7")
        attempt, = self.attempts()
        self.api.call("DELETE", f"/v1/tenants/{self.tenant}?endpoints=delete")
        self.api.call("PUT", f"/v1/tenants/{self.tenant}", {})
        for text in (event, "order-7", endpoint, "shop", attempt["id"],
                     attempt["delivery"]):
            self.assertEqual(self.found(text, tenant=self.tenant), [], text)


class SearchLimits(InsightCase):
    def test_limits(self):
        self.start()
        sql(self.db, """insert into postrider.tenant (id)
                        select 't' || n from generate_series(1, 25) n""")
        sql(self.db, "select postrider.publish(id, 'a', '1', key => 'k') "
            "from postrider.tenant where id like 't%'")
        result = self.get("/v1/search", q="k")
        self.assertEqual((len(result["data"]), result["complete"]), (20, True))
        sql(self.db, """insert into postrider.source
            (name, kind, owner_name, expires_at, state)
            select n, 'postgresql', 'a', now(), 'running'
            from generate_series(1, 100) n;
            insert into postrider.tenant (id)
            select 'a' || n from generate_series(1, 500) n""")
        self.assertEqual(self.get("/v1/search", q="k"),
                         {"data": [], "complete": False})
        self.assertEqual(
            len(self.get("/v1/search", q="k", tenant="t1")["data"]), 1)


if __name__ == "__main__":
    unittest.main()
