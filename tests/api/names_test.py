"""Event types and ids with punctuation, on every way in and out."""
import json
import random
import unittest
from contextlib import ExitStack
from urllib.parse import quote

import psycopg2
from harness import (API_KEY, migrated_database, node, poll, postrider,
                     receiver, sql)
from sampling import SEED

LONG = "org:eu.1-".ljust(256, "x")


def encoded(name):
    return quote(name, safe="")


class Names(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        stack = cls.enterClassContext(ExitStack())
        cls.db = stack.enter_context(migrated_database())
        cls.origin, cls.received = stack.enter_context(receiver({}))
        cls.api, _ = stack.enter_context(node(cls.db))
        cls.other, _ = stack.enter_context(node(cls.db, "node.name=other"))

    def setUp(self):
        self.tenant = f"org:{self.id()}".ljust(256, ".")
        self.app = f"/api/v1/app/{encoded(self.tenant)}"
        self.api.call("PUT", f"/v1/tenants/{encoded(self.tenant)}", {})

    def subscribe(self, path, *types, **fields):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "url": self.origin + path, "types": types,
            **fields})

    def event(self, name="a", **fields):
        return {"tenant": self.tenant, "type": name, "payload": {}, **fields}

    def requests(self, path, count):
        def arrived():
            return [one for one in self.received if one.path == path]
        poll(lambda: len(arrived()) >= count)
        return arrived()

    def cli(self, *words):
        return json.loads(postrider(
            *words, "--json", "--url", f"http://127.0.0.1:{self.api.port}",
            "--token-file", str(API_KEY)))

    def test_a_receiver_sees_the_names_as_given(self):
        name = "shop:orders/line-item.create"
        path = f"/v1/endpoints/{self.subscribe('/given', name, uid=LONG)['id']}"
        self.api.call("PATCH", path, self.api.call("GET", path))
        sent = self.other.call("POST", "/v1/events", self.event(name, id=LONG),
                               idempotency_key=LONG)
        headers = self.requests("/given", 1)[0].headers
        self.assertEqual(headers["X-Postrider-Event-Type"], name)
        self.assertEqual(headers["X-Postrider-Event-Key"], LONG)
        self.assertEqual(sql(
            self.db, "select duplicate from postrider.publish(%s, %s, '{}', "
            "key => %s)", self.tenant, name, LONG[::-1]), [(False,)])
        self.assertEqual(self.cli("events", "get", LONG, "--tenant",
                                  self.tenant)["id"], sent["id"])
        self.assertEqual(self.api.call(
            "GET", f"{self.app}/endpoint/{encoded(LONG)}")["uid"], LONG)

    def test_a_tenants_key_reaches_only_its_encoded_path(self):
        key = self.api.call("POST", "/v1/api-keys", {
            "tenant": self.tenant, "scopes": ["read"]})["key"]
        self.api.call("PUT", "/v1/tenants/org:other", {})
        self.assertEqual(self.api.call("GET", self.app, key=key)["id"],
                         self.tenant)
        self.assertIn(self.api.request(
            "GET", "/api/v1/app/org%3Aother", key=key).status, (403, 404))

    def test_a_slash_in_a_path_may_be_encoded_or_not(self):
        created = self.api.request("PUT", "/v1/event-types/orders/create", {})
        self.assertEqual(created.headers["Location"],
                         "/v1/event-types/orders%2Fcreate")
        for base in "/v1/event-types/", "/api/v1/event-type/":
            for name in "orders/create", "orders%2Fcreate", "orders%2fcreate/":
                self.assertEqual(self.api.call("GET", base + name)["name"],
                                 "orders/create")
            for name in "orders%252Fcreate", "orders%2", "%00", "%ff":
                self.assertEqual(self.api.request("GET", base + name).status,
                                 404)
        shown = self.cli("event-types", "get", "orders/create")
        self.assertEqual(shown["name"], "orders/create")
        self.assertEqual(self.api.request(
            "PUT", "/api/v1/event-type/import/openapi", {}).status, 405)

    def test_pages_end_at_the_longest_ids(self):
        for number in range(40):
            self.api.call("PUT", f"/v1/tenants/{LONG[:-2]}{number:02}", {})
        expected = [row[0] for row in sql(
            self.db, "select id from postrider.tenant where id like 'org:eu%%' "
            "order by id")]
        for path, parameter, field in (("/v1/tenants", "cursor", "next_cursor"),
                                       ("/api/v1/app", "iterator", "iterator")):
            seen, query = [], ""
            for _ in range(300):
                page = self.api.call("GET", f"{path}?limit=1{query}")
                seen += [row["id"] for row in page["data"]]
                if page.get("done") or not page.get(field):
                    break
                query = f"&{parameter}={page[field]}"
            self.assertEqual(sorted(one for one in seen if one in expected),
                             expected)

    def test_an_id_never_collides_with_a_derived_key(self):
        self.subscribe("/raw", "*")
        self.subscribe("/wrapped", "*", format="standard")
        message = {"eventType": "a", "payload": {}}
        self.api.call("POST", f"{self.app}/msg", message, idempotency_key="k")
        cloud = self.api.call("POST", "/v1/events", {
            "specversion": "1.0", "id": "ce:1", "source": "s", "type": "a",
            "tenant": self.tenant})
        sql(self.db, "select postrider.publish(%s, 'a', '{}', "
            "key => 'outbox:shop:17')", self.tenant)
        ids = ["idempotency-key:k", cloud["key"], "outbox:shop:17",
               "outbox::outbox:shop:17", "outbox:".ljust(256, ":")]
        for own in ids:
            first = self.api.call("POST", "/v1/events", self.event(id=own),
                                  idempotency_key=own)
            self.assertEqual((first["key"], first["duplicate"]), (own, False))
            for shown in (
                    self.other.call("POST", f"{self.app}/msg",
                                    message | {"eventId": own}),
                    self.api.call("GET", f"{self.app}/msg/{encoded(own)}")):
                self.assertEqual((shown["id"], shown["eventId"]),
                                 (first["id"], own))
            self.assertEqual(self.api.call(
                "GET", f"/v1/events/{own}?tenant={self.tenant}")["key"], own)
            self.assertIn(first["id"], str(self.api.call(
                "GET", f"/v1/search?q={own}&tenant={self.tenant}")))
        for path in "/raw", "/wrapped":
            self.assertEqual(
                [one.headers["X-Postrider-Event-Key"]
                 for one in self.requests(path, 8)[1:]], ["ce:1", "17", *ids])

    def sql_accepts(self, statement, *values):
        try:
            sql(self.db, f"begin; {statement}; rollback", *values)
        except (psycopg2.errors.CheckViolation,
                psycopg2.errors.InvalidParameterValue):
            return False
        return True

    def test_the_api_and_sql_accept_the_same_names(self):
        dice = random.Random(SEED)
        self.subscribe("/unused", "never")
        names = [".", "..", "...", "a\nb", "aéb",
                 *("a" * size for size in (255, 256, 257)),
                 *(f"a{chr(code)}b" for code in range(32, 127)
                   if not chr(code).isalnum()),
                 *("".join(dice.choices("aZ0_..-/:*", k=dice.randint(1, 5)))
                   for _ in range(30))]
        for name in names:
            errors = self.api.request("POST", "/v1/events", self.event(
                name, id=name)).json().get("errors", [])
            refused = {error["pointer"] for error in errors}
            for field, statement in (
                    ("/type",
                     f"select postrider.publish('{self.tenant}', %s, '1')"),
                    ("/type",
                     "insert into postrider.event_type (name) values (%s)"),
                    ("/id", "insert into postrider.tenant (id) values (%s)"),
                    ("/id", "update postrider.endpoint set uid = %s "
                            f"where tenant = '{self.tenant}'")):
                self.assertEqual(self.sql_accepts(statement, name),
                                 field not in refused, (SEED, name, statement))

    def test_subscriptions_and_lists_match_patterns_alike(self):
        dice = random.Random(SEED)
        names = {"a/", "a", *("a" + "".join(
            dice.choice("./:-_") + "b" for _ in range(dice.randint(1, 3)))
            for _ in range(20))}
        patterns = {"a.*", "a/*", "a:*", "a/b", "a-b", "a_b", "a/b.*", "a-b:*"}

        def matches(pattern, name):
            return name == pattern or (pattern.endswith("*")
                                       and name.startswith(pattern[:-1]))

        for pattern in patterns:
            self.subscribe("/patterns", pattern)
        for name in names:
            sent = self.api.call("POST", "/v1/events", self.event(name))
            self.assertEqual(
                sent["deliveries"],
                sum(matches(one, name) for one in patterns), (SEED, name))
        for pattern in patterns:
            page = self.api.call(
                "GET", f"/v1/events?tenant={self.tenant}&type={pattern}")
            self.assertEqual({row["type"] for row in page["data"]},
                             {one for one in names if matches(pattern, one)})
        for pattern in "a-*", "a/*/b", "a/**", ".*":
            with self.assertRaisesRegex(AssertionError, "bad_pattern"):
                self.subscribe("/patterns", pattern)

    def test_new_names_wait_for_older_nodes(self):
        self.addCleanup(sql, self.db,
                        "delete from postrider.node where name = 'old'")
        sql(self.db, """
            insert into postrider.node
              (id, name, migrations, role, lease_ms, heartbeat_at)
            values (gen_random_uuid(), 'old', 80, 'api', 3600000, now())""")
        self.api.call("PUT", "/v1/tenants/plain-id", {})
        source = {"tenant": "plain-id", "provider": "github",
                  "secret": "s" * 20}
        endpoint = {"tenant": "plain-id", "url": self.origin, "types": ["a"]}
        self.api.call("POST", "/v1/endpoints", endpoint | {"uid": "a"})
        for request in (
                ("POST", "/v1/endpoints", endpoint | {"uid": "a.b"}),
                ("POST", "/v1/endpoints", endpoint | {"types": ["a", "b/*"]}),
                ("PATCH", "/api/v1/app/plain-id/endpoint/a", {"uid": "a:b"}),
                ("PUT", "/v1/tenants/new.id", {}),
                ("POST", "/api/v1/app", {"name": "n", "uid": "n" * 129}),
                ("PUT", "/v1/event-types/new-type", {}),
                ("PUT", "/v1/sources/github.com", source),
                ("PUT", "/v1/sources/hub", source | {"type_prefix": "a-b"})):
            self.assertEqual(self.api.request(*request).json().get("code"),
                             "upgrade_in_progress", request)
        ensure = "select postrider.ensure_tenant(%s)"
        self.assertEqual(sql(self.db, ensure, "plain-id-2"), [(True,)])
        for tenant in "new.id", "n" * 129:
            self.assertRaisesRegex(psycopg2.Error, "every node has been",
                                   sql, self.db, ensure, tenant)


if __name__ == "__main__":
    unittest.main()
