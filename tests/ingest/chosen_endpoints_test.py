"""`endpoint_ids` and `postrider.publish_to`."""
import random
import unittest

import psycopg2
from harness import poll
from two_node_case import TwoNodeCase


class ChosenEndpoints(TwoNodeCase):
    def receivers(self, event):
        """Of its deliveries, once they have all succeeded."""
        poll(lambda: not self.deliveries("state=queued"))
        return [one["endpoint"] for one in self.deliveries(f"event={event}")]

    def publish_to(self, ids, rest="'1'"):
        with self.producer() as cursor:
            cursor.execute(
                f"select * from postrider.publish_to(%s, %s, 'a.b', {rest})",
                [self.tenant, ids])
            return cursor.fetchone()

    def test_a_mixed_batch_reaches_exactly_the_chosen_in_order(self):
        ids = {"a": self.endpoint(), "17": self.endpoint("17", types=["other"]),
               "c": self.endpoint("c", filter={"type": ["other"]})}
        dice = random.Random(1)
        chosen = [dice.choices(list(ids), k=dice.randrange(4))
                  for _ in range(40)]
        results = self.api.call("POST", "/v1/events/batch", [
            self.event(number, endpoint_ids=[
                dice.choice([17 if name == "17" else name, f" {name}\n",
                             ids[name], ids[name].upper()])
                for name in names] or None)
            for number, names in enumerate(chosen)]
            + [self.event(endpoint_ids=["nobody"])])["results"]
        self.assertEqual([one.get("deliveries") for one in results],
                         [len(set(names)) or 1 for names in chosen] + [None])
        for name in ids:
            wanted = [number for number, names in enumerate(chosen)
                      if name in (names or ["a"])]
            self.assertEqual(self.payloads(len(wanted), name), wanted)

    def test_one_bad_element_stores_nothing(self):
        self.endpoint()
        foreign = self.endpoint("theirs", tenant=self.new_tenant())
        deleted = self.endpoint("gone")
        self.api.call("DELETE", f"/v1/endpoints/{deleted}")
        for bad in foreign, "theirs", deleted, "gone", "a,a", "@{1}", "", None:
            errors = self.publish(endpoint_ids=["a", bad]).json()["errors"]
            self.assertEqual(errors[0]["pointer"], "/endpoint_ids/1")
            with self.assertRaisesRegex(psycopg2.Error, ": endpoint_ids: "):
                self.publish_to(["a", bad])
        for bad in [], [str(n) for n in range(101)]:
            self.assertIn(b"1 to 100", self.publish(endpoint_ids=bad).body)
            with self.assertRaisesRegex(psycopg2.Error, "1 to 100"):
                self.publish_to(bad)
        with self.older_node():
            self.assertEqual(self.publish(endpoint_ids=["a"]).status, 409)
            with self.assertRaisesRegex(psycopg2.Error, "node 'old'"):
                self.publish_to(["a"])
        self.assertEqual(
            self.api.call("GET", f"/v1/events?tenant={self.tenant}")["data"],
            [])

    def test_a_repeat_needs_the_same_endpoints_even_if_deleted(self):
        first = self.endpoint()
        self.endpoint("b")
        keyed = "'1', key => 'sql'"
        self.assertEqual(
            self.publish(id="k", endpoint_ids=["a", "b"]).status, 201)
        event = self.publish_to(["a", "b"], keyed)[0]
        self.api.call("DELETE", f"/v1/endpoints/{first}")
        for ids, status in (["b", "a"], 200), (["b"], 409), (None, 409):
            self.assertEqual(
                self.publish(id="k", endpoint_ids=ids).status, status)
        self.assertEqual(self.publish_to(["b", "a"], keyed), (event, True, 2))
        with self.assertRaises(psycopg2.errors.UniqueViolation):
            self.publish_to(["b"], keyed)

    def test_replays_keep_to_the_chosen(self):
        chosen = self.endpoint(types=["other"])
        self.endpoint("b")
        event = self.publish(endpoint_ids=[chosen]).json()["id"]
        for path, body in [(f"/v1/events/{event}/replay", {})] + [
                ("/v1/replays", {"filter": {"tenant": self.tenant,
                                            "status": each}})
                for each in ("missing", "any")]:
            operation = "/v1/operations/" + self.api.call(
                "POST", path, body)["id"]
            poll(lambda: self.api.call("GET", operation)["state"] == "done")
        self.assertEqual(self.receivers(event), [chosen] * 3)

    def test_sql_takes_the_arguments_of_publish(self):
        chosen = self.endpoint()
        self.endpoint("b")
        for rest in ("'1'::jsonb, kind => 'command'",
                     "'2'::bytea, key => 'k' collate \"POSIX\"",
                     """'3', headers => '{"X-A": "b"}',
                        deliver_at => now() + '0.3 s'"""):
            self.assertEqual(self.publish_to([chosen], rest)[1:], (False, 1))
        self.assertEqual(self.payloads(3), [1, 2, 3])
        self.assertEqual(self.requests(3)[2].headers["X-A"], "b")
        with self.assertRaisesRegex(psycopg2.Error, "has 2 receivers"):
            self.publish_to(["a", "b"], "'1', kind => 'command'")
        self.api.call("PUT", "/v1/event-types/a.b",
                      {"schema": {"type": "number"}, "validate": "reject"})
        with self.assertRaises(psycopg2.errors.CheckViolation):
            self.publish_to(["a"], "'[]'")

    def test_command_line(self):
        self.endpoint()
        self.endpoint("b")
        send = "send", "--tenant", self.tenant, "--endpoint", "b", "a.b"
        self.cli(*send, "--data", "1")
        self.cli(*send, "--ndjson", "-", stdin='{"payload": 2}')
        self.publish(3)
        self.assertEqual((self.payloads(1), self.payloads(3, "b")),
                         ([3], [1, 2, 3]))


if __name__ == "__main__":
    unittest.main()
