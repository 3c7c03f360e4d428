"""Which incidents are announced, and how often."""
import unittest

from harness import poll
from mail_case import MailCase
from smtp_server import SmtpServer


class Incidents(MailCase):
    def set_health(self, uid, assignments):
        self.sql(f"update postrider.endpoint_health set {assignments}, "
                 "revision = nextval('postrider.endpoint_health_revision') "
                 "from postrider.endpoint e where e.id = endpoint and uid = %s",
                 uid)

    def wait_for_mail(self, smtp, tenant, count):
        address = f"{tenant}@example.com"
        poll(lambda: len(smtp.to(address)) >= count)
        return smtp.to(address)[count - 1]

    def test_two_nodes_announce_each_stage_once(self):
        smtp = self.enterContext(SmtpServer())
        rules = ("health.degraded_after=1", "health.cooldowns=1s",
                 "notifications.warn_before=1h")
        api, _ = self.enterContext(self.node(smtp, "node.name=a", *rules))
        self.enterContext(self.node(smtp, "node.name=b", *rules))
        self.tenant(api, "acme")
        endpoint = self.failing(api, "acme", "orders", 503,
                                retry="1s,1s,1s,1s,1s,1s,1s,1h")
        first = self.wait_for_mail(smtp, "acme", 1)
        self.assertEqual(first.subject, 'Webhook endpoint "orders" is failing')
        self.assertIn("HTTP 503", first.body())

        # Without a held delivery to probe with, it would never be suspended.
        poll(lambda: self.publish(api, "acme", "orders") or self.sql(
            "select from postrider.endpoint_health where retire_at > now()"))
        # Six days and 23.5 hours of the default week pass, and then the rest.
        self.set_health("orders", """
            suspended_since = now() - interval '167.5 hours',
            retire_at = now() + interval '0.5 hours'""")
        warning = self.wait_for_mail(smtp, "acme", 2)
        self.assertIn("will be disabled", warning.subject)
        deadline = self.events("orders")[1][1]["disables_at"]
        self.assertIn(deadline[:16].replace("T", " "), warning.body())
        self.set_health("orders", """
            suspended_since = now() - interval '168 hours',
            retire_at = now()""")
        self.assertIn("was disabled",
                      self.wait_for_mail(smtp, "acme", 3).subject)

        # Enabling it is no recovery until a delivery succeeds.
        self.repair("orders")
        api.call("POST", f"/v1/endpoints/{endpoint}/enable")
        poll(lambda: self.incident("orders", "checked_at"))
        self.publish(api, "acme", "orders")
        self.assertIn("recovered", self.wait_for_mail(smtp, "acme", 4).subject)
        self.wait_until_sent()
        self.assertEqual(len(smtp.mails), 4)
        self.assertEqual(self.stages("orders"),
                         ["opened", "disabling", "disabled", "resolved"])
        self.assertEqual(
            len({about["incident"] for _, about in self.events("orders")}), 1)

    def test_a_blocked_stream_is_one_until_it_is_recovered(self):
        smtp = self.enterContext(SmtpServer())
        api, _ = self.enterContext(self.node(
            smtp, "health.degraded_after=1000",
            "notifications.failing_after=1h"))
        self.tenant(api, "acme")
        endpoint = self.failing(api, "acme", "ledger", 503, retry="1h",
                                ordering="strict", ordering_key="endpoint")
        self.publish(api, "acme", "ledger")
        path = f"/v1/endpoints/{endpoint}"
        poll(
            lambda: api.call("GET", path)["condition"]["state"] == "blocked"
            and self.incident("ledger", "stage"))
        self.sql("update postrider.incident "
                 "set seen_at = seen_at - interval '1 hour'")
        self.assertIn("HTTP 503", self.wait_for_mail(smtp, "acme", 1).body())
        opened = self.events("ledger")[0][1]
        self.assertEqual((opened["state"], opened["cause"], opened["affected"]),
                         ("blocked", "failed_delivery", 2))
        self.repair("ledger")
        api.call("POST", path + "/recover")
        self.assertIn("It accepts deliveries again. No failed event is left",
                      self.wait_for_mail(smtp, "acme", 2).body())
        self.assertEqual(self.stages("ledger"), ["opened", "resolved"])

    def test_a_delayed_recovery_mail_tells_what_holds_when_it_is_sent(self):
        smtp = self.enterContext(SmtpServer())
        uids = ("steady", "again")
        with self.node(smtp, "notifications.interval=1h") as (api, _):
            ids = {}
            for uid in uids:
                self.tenant(api, uid)
                ids[uid] = self.failing(api, uid, uid)
            poll(lambda: len(smtp.mails) == 2)
            for uid in uids:
                self.repair(uid)
                api.call("POST", f"/v1/endpoints/{ids[uid]}/enable")
                self.publish(api, uid, uid)
            poll(lambda: all("resolved" in self.stages(uid) for uid in uids))
        with self.node(smtp, "notifications.failing_after=1h") as (api, _):
            self.statuses["/again/path-token?key=query-token"] = 400
            self.publish(api, "again", "again")
            poll(lambda: self.incident("again", "stage"))
            self.sql("update postrider.recipient set due_at = now()")
            self.assertIn('1 event is still missing. Choose "Send missed',
                          self.wait_for_mail(smtp, "steady", 2).body())
            self.assertEqual(
                self.wait_for_mail(smtp, "again", 2).subject,
                'Webhook endpoint "again" recovered, but is failing again')

    def test_only_lasting_failures_open_one_and_only_successes_resolve_it(self):
        smtp = self.enterContext(SmtpServer())
        rules = ("notifications.failing_after=1h",
                 "notifications.recovered_after=1h")
        uids = ("brief", "flapping", "paused", "deleted", "disabled")

        def act(uid, action):
            api.call("POST", f"/v1/endpoints/{ids[uid]}/{action}")

        def pass_an_hour(column, *of):
            self.sql(f"update postrider.incident set {column} = {column} - "
                     "interval '1 hour' where endpoint in (select id from "
                     "postrider.endpoint where uid = any(%s))", list(of))

        with self.node(smtp, *rules) as (api, _):
            ids = {}
            for uid in uids:
                self.tenant(api, uid)
                ids[uid] = self.failing(api, uid, uid)
            poll(lambda: all(self.incident(uid, "stage") == "pending"
                             for uid in uids))
            act("disabled", "disable")
            poll(lambda: not self.incident("disabled", "stage"))
            pass_an_hour("seen_at", "flapping", "paused", "deleted")
            poll(lambda: len(smtp.mails) == 3)

        with self.node(smtp, *rules) as (api, _):
            act("paused", "pause")
            api.call("DELETE", f"/v1/endpoints/{ids['deleted']}")
            for uid in ("brief", "flapping"):
                self.repair(uid)
                act(uid, "enable")  # clears the problem without a wait
                self.publish(api, uid, uid)
            poll(lambda: self.incident("flapping", "quiet_since")
                 and self.incident("brief", "quiet_since"))
            pass_an_hour("quiet_since", "brief")
            self.statuses["/flapping/path-token?key=query-token"] = 400
            self.publish(api, "flapping", "flapping")
            poll(
                lambda: self.incident("flapping", "quiet_since is null")
                and not self.incident("brief", "stage"))
            self.wait_until_sent()
        self.assertEqual({uid: self.stages(uid) for uid in uids}, {
            "brief": [], "flapping": ["opened"], "paused": ["opened"],
            "deleted": ["opened", "closed"], "disabled": []})
        self.assertIsNone(self.incident("paused", "quiet_since"))
        self.assertEqual(len(smtp.mails), 3)


if __name__ == "__main__":
    unittest.main()
