"""How losses are announced that no incident covers."""
import unittest
from contextlib import closing

import psycopg2

from harness import poll
from mail_case import MailCase
from smtp_server import SmtpServer

SHORT_OUTAGES = ("notifications.failing_after=1h", "retention.dead_letters=30d")

START_OLDER_NODE = """
    insert into postrider.node (id, name, role, migrations, lease_ms)
    values (gen_random_uuid(), 'old', 'api', 165, 1e6)"""
STOP_OLDER_NODE = "delete from postrider.node where name = 'old'"


class Missed(MailCase):
    def counted_missed(self, api, endpoint):
        path = f"/v1/endpoints/{endpoint}"
        return api.call("GET", path)["condition"].get("missed", 0)

    def short_outage(self, api, tenant, uid, losses):
        """The receiver rejects so many events, and accepts the next."""
        endpoint = self.failing(api, tenant, uid)
        self.lose(api, tenant, uid, losses - 1)
        return endpoint

    def lose(self, api, tenant, uid, count):
        path = f"/{uid}/path-token?key=query-token"
        self.statuses[path] = 400
        for _ in range(count):
            self.publish(api, tenant, uid)
        poll(lambda: not self.sql("table postrider.delivery"))
        self.repair(uid)
        self.publish(api, tenant, uid)
        poll(lambda: not self.sql("table postrider.delivery"))

    def announced(self, uid):
        return [about["missed"] for kind, about in self.events(uid)
                if kind == "missed"]

    def test_two_nodes_announce_new_losses_once(self):
        smtp = self.enterContext(SmtpServer())
        api, _ = self.enterContext(
            self.node(smtp, "node.name=a", *SHORT_OUTAGES))
        self.enterContext(self.node(smtp, "node.name=b", *SHORT_OUTAGES))
        self.sql(START_OLDER_NODE)  # defers announcements until all is set up
        for tenant in ("acme", "quiet", "late"):
            self.tenant(api, tenant)
        ids = {"old": self.short_outage(api, "quiet", "old", 1)}
        self.sql("update postrider.migration set applied_at = now() "
                 "where number = 166")
        for uid, tenant, losses in (
                ("sent", "quiet", 1), ("dismissed", "quiet", 1),
                ("late", "late", 1), ("orders", "acme", 3),
                ("users", "acme", 1)):
            ids[uid] = self.short_outage(api, tenant, uid, losses)
        poll(lambda: all(self.counted_missed(api, one) for one in ids.values()))
        api.call("POST", f"/v1/endpoints/{ids['sent']}/recover")
        api.call("POST", "/v1/missed/dismiss",
                 {"endpoint_ids": [ids["dismissed"]]})
        # These two have had a mail within their interval.
        self.sql("""
            insert into postrider.recipient
              (tenant, address, sent_through, last_notice, due_at)
            select id, contacts[1], 0, 0, now() + interval '1 hour'
            from postrider.tenant where id in ('acme', 'late')""")
        poll(lambda: not self.counted_missed(api, ids["sent"]))
        self.sql(STOP_OLDER_NODE)

        poll(lambda: all(map(self.announced, ("orders", "users", "late"))))
        api.call("POST", f"/v1/endpoints/{ids['late']}/recover")
        poll(lambda: not self.counted_missed(api, ids["late"]))
        self.sql("update postrider.recipient set due_at = now()")
        self.wait_until_sent()
        [mail] = smtp.mails
        self.assertEqual(mail.subject,
                         "Webhook endpoints: 2 with missed events")
        shown = api.call("GET", f"/v1/endpoints/{ids['orders']}")["condition"]
        kept_until = shown["missed_kept_until"][:16].replace("T", " ")
        for text in ('"orders" missed 3 events', '"users" missed 1 event\r\n',
                     f"We keep them until {kept_until} UTC", "HTTP 400",
                     'Choose "Send missed events"'):
            self.assertIn(text, mail.body())

        # Within a day, only a tenfold count is news.
        self.lose(api, "acme", "orders", 1)
        self.lose(api, "acme", "users", 9)
        self.assertEqual(self.wait_for_mail(smtp, "acme", 2).subject,
                         'Webhook endpoint "users" missed 10 events')
        self.assertEqual(self.announced("orders"), [3])
        self.sql("update postrider.missed_announcement "
                 "set announced_at = announced_at - interval '1 day'")
        poll(lambda: self.announced("orders") == [3, 4])
        self.assertEqual([self.announced(uid) for uid in
                          ("old", "sent", "dismissed", "late")],
                         [[], [], [], [1]])

    def test_an_outage_that_has_ended_opens_no_incident(self):
        api, _ = self.enterContext(self.node(
            None, "health.degraded_after=1000", *SHORT_OUTAGES))
        self.tenant(api, "acme")
        for uid in ("silent", "ended", "sporadic"):
            self.failing(api, "acme", uid)
        poll(lambda: len(self.sql("table postrider.incident")) == 3)
        # Stops the scan, which clears a problem 15 s after a repaired loss.
        scanner = self.enterContext(closing(psycopg2.connect(self.db)))
        scanner.cursor().execute("select pg_advisory_lock(7305452116)")
        for uid in ("ended", "sporadic"):
            self.lose(api, "acme", uid, 0)
        # An hour passes, in which only one of them fails again.
        self.sql("""
            update postrider.incident i
            set seen_at = seen_at - interval '1 hour',
                since = since - (uid = 'sporadic')::int * interval '1 hour'
            from postrider.endpoint e where e.id = i.endpoint""")
        poll(lambda: self.stages("silent"))
        self.assertEqual([self.stages(uid) for uid in ("ended", "sporadic")],
                         [[], ["opened"]])

    def test_a_recovery_mail_does_not_trust_an_outdated_count(self):
        smtp = self.enterContext(SmtpServer())
        with self.node(None) as (api, _):
            self.tenant(api, "acme")
            endpoint = self.failing(api, "acme", "orders")
            poll(lambda: self.stages("orders")
                 and self.counted_missed(api, endpoint))
            self.repair("orders")
            api.call("POST", f"/v1/endpoints/{endpoint}/enable")
            self.publish(api, "acme", "orders")
            poll(lambda: "resolved" in self.stages("orders"))
        # As when thousands of endpoints wait to be counted.
        self.sql("update postrider.missed set count = 0, counted_at = null, "
                 "rested_at = now() + interval '1 min'")
        with self.node(smtp):
            self.assertIn("It may have missed events",
                          self.wait_for_mail(smtp, "acme", 1).body())

    def test_they_wait_for_older_nodes_and_do_not_repeat_a_recovery_mail(self):
        smtp = self.enterContext(SmtpServer())
        api, _ = self.enterContext(self.node(smtp, *SHORT_OUTAGES))
        self.sql(START_OLDER_NODE)
        self.tenant(api, "long")
        self.failing(api, "long", "long")
        poll(lambda: self.incident("long", "stage"))
        self.sql("update postrider.incident "
                 "set seen_at = seen_at - interval '1 hour'")
        self.wait_for_mail(smtp, "long", 1)
        self.tenant(api, "short")
        self.short_outage(api, "short", "short", 1)
        self.lose(api, "long", "long", 1)
        recovery = self.wait_for_mail(smtp, "long", 2)
        self.assertIn("has missed 2 events", recovery.body())
        self.assertEqual(self.stages("short"), [])
        self.sql(STOP_OLDER_NODE)
        self.wait_for_mail(smtp, "short", 1)
        self.assertEqual(self.stages("long"), ["opened", "resolved"])


if __name__ == "__main__":
    unittest.main()
