"""Nodes apply declared resources at start and on reload, also in a rollout."""
import threading
import unittest

import harness
from declared import TENANT, DeclaredTest, is_signed, whsec

LISTEN = ("--set", "api.listen=127.0.0.1:0",
          "--set", "admin.listen=127.0.0.1:0")
FRAGILE = """[[health_policy]]
name = "fragile"
degraded_after = 1
cooldowns = ["1h"]
"""


class Rollout(DeclaredTest):
    def release(self, rate, *others):
        return TENANT + self.endpoint("a", f"rate = {rate}") + "".join(
            self.endpoint(uid) for uid in others)

    def restart(self, name, text, *settings):
        """Starts and stops the node `name`; returns its log."""
        with self.node(self.write(text), f"node.name={name}", *settings) as api:
            return api.log.read_text()

    def test_a_reload_applies_everything_or_nothing(self):
        secret = self.write(whsec("a"), "secret")
        text = TENANT + self.endpoint("a", f'secret_file = "{secret}"')
        with self.node(self.write(text)) as api:
            self.assertTrue(is_signed(self.deliver(), whsec("a")))
            versions = self.endpoints()
            self.assertEqual(
                api.call("POST", "/v1/config/reload")["changes"], [])
            self.write(whsec("b"), "secret")
            text = 'log.level = "debug"\n' + text
            self.write(text + self.endpoint("b").replace("acme", "typo"))
            response = api.request("POST", "/v1/config/reload")
            self.assertEqual(response.status, 422)
            self.assertIn(b"main.toml:11:1: endpoint.tenant", response.body)
            self.write(text)
            preview = api.call("POST", "/v1/config/check")
            self.assertEqual([each["key"] for each in preview["changes"]],
                             ["log.level", "endpoint acme/a secret"])
            self.assertEqual(self.endpoints(), versions)
            self.assertEqual(api.call("POST", "/v1/config/reload"), preview)
            harness.poll(lambda: is_signed(self.deliver(), whsec("b")))
            self.assertNotIn("whsec_", api.log.read_text())

    def test_a_node_with_a_rejected_file_does_not_start(self):
        output = self.finish(
            self.start("serve", self.write(self.endpoint("a")), *LISTEN), 3)
        self.assertIn("main.toml:2:1: endpoint.tenant: acme does not", output)

    def test_a_node_is_not_ready_before_its_resources_are_applied(self):
        self.sql("alter table postrider.config_source rename to away")
        repair = threading.Timer(3, self.sql, [
            "alter table postrider.away rename to config_source"])
        repair.start()
        self.addCleanup(repair.join)
        with self.node(self.write(self.release(1))):
            self.assertEqual(self.endpoints("rate"), {"a": 1})

    def test_an_older_file_changes_nothing(self):
        old, new = self.release(1, "gone"), self.release(2, "new")
        self.restart("one", old)
        self.restart("two", old)
        self.assertIn("acme/gone is not in this file", self.restart("one", new))
        self.assertEqual(set(self.endpoints()), {"a", "gone", "new"})
        self.apply(new, "--prune")
        versions = self.endpoints()
        for name in "two", "never-seen", "two":
            self.assertIn("main.toml:3:1: endpoint acme/a was not applied",
                          self.restart(name, old))
            self.assertEqual(self.endpoints(), versions)
        self.assertEqual(self.endpoints("rate"), {"a": 2, "new": None})

    def test_an_older_file_is_recognized_during_a_master_key_rotation(self):
        self.restart("one", self.release(1))
        self.restart("one", self.release(2))
        keys = self.write(whsec("k").removeprefix("whsec_") + "\n"
                          + harness.MASTER_KEY.read_text(), "keys")
        self.restart("two", self.release(1), f"storage.secret_key_file={keys}")
        self.assertEqual(self.endpoints("rate"), {"a": 2})

    def test_a_deliberate_rollback_is_applied(self):
        for rate in 1, 2, 1:
            self.restart("one", self.release(rate))
            self.assertEqual(self.endpoints("rate"), {"a": rate})
        self.apply(self.release(2))
        self.assertEqual(self.endpoints("rate"), {"a": 2})

    def test_a_reload_reverts_changes_but_keeps_a_pause(self):
        with self.node(self.write(self.release(1))) as api:
            row = api.call("GET", "/v1/endpoints")["data"][0]
            path = f"/v1/endpoints/{row['id']}"
            api.call("PATCH", path, {"rate": 9})
            api.call("POST", f"{path}/pause", {})
            api.call("POST", "/v1/config/reload")
            row = api.call("GET", path)
            self.assertEqual((row["rate"], row["health"]["paused"]), (1, True))

    def test_a_named_health_policy_holds_on_a_node_without_the_file(self):
        self.statuses.update({"/a": 503, "/b": 503})
        self.apply(TENANT + FRAGILE + self.endpoint("b")
                   + self.endpoint("a", 'health_policy = "fragile"'))
        with harness.node(self.db) as (api, _):
            self.deliver()
            rows = harness.poll(lambda: api.call(
                "GET", "/v1/endpoints?health=degraded")["data"])
            self.assertEqual(
                [(row["uid"], row["health_policy"]) for row in rows],
                [("a", "fragile")])
        self.assertEqual(self.sql(
            "select trial_at > now() + interval '30 min' "
            "from postrider.endpoint_health where state = 'degraded'"),
            [(True,)])

    def test_the_api_accepts_the_policies_of_the_current_file(self):
        quick = '[[retry_policy]]\nname = "quick"\nwaits = ["1s", "1m"]\n'
        body = {"tenant": "acme", "url": "https://receiver.example/",
                "types": ["*"], "retry": "Quick", "health_policy": "fragile"}
        with self.node(self.write(TENANT + FRAGILE)) as api:
            refused = api.request("POST", "/v1/endpoints", body)
            self.assertEqual(refused.status, 422)
            self.write(TENANT + FRAGILE + quick)
            api.call("POST", "/v1/config/reload")
            row = api.call("POST", "/v1/endpoints", body)
            self.assertEqual(row["retry"], "1s 1m")
            path = f"/v1/endpoints/{row['id']}"
            row = api.call("PATCH", path, api.call("GET", path))
            self.assertEqual(row["health_policy"], "fragile")
        [(rules,)] = self.sql("select health_rules::json "
                              "from postrider.endpoint")
        self.assertEqual(rules["degraded_after"], 1)

    def test_new_features_wait_for_older_nodes(self):
        self.sql("insert into postrider.node (id, name, role, lease_ms) "
                 "values (gen_random_uuid(), 'elder', 'api', 600000)")
        for field, line in (("health_policy", 'health_policy = "fragile"'),
                            ("ordering", 'ordering = "strict"')):
            text = TENANT + self.endpoint("a", line) + FRAGILE
            self.assertRegex(self.apply(text, code=6),
                             f"main.toml:[38]:1: error: .*{field}.*`elder`")
        with self.node(self.write(text)) as api:
            self.assertIn("`elder`", api.log.read_text())
            self.assertEqual(self.endpoints(), {})
            self.sql("delete from postrider.node where name = 'elder'")
            harness.poll(self.endpoints)
            self.assertEqual(self.deliver().path, "/a")


if __name__ == "__main__":
    unittest.main()
