"""docs/failover.md, "Outbox sources", after a failover that lost events."""
import json
import tempfile
import unittest
from collections import Counter
from pathlib import Path

from harness import (API_KEY, BINARY, MASTER_KEY, database, environment, poll,
                     serving, sql)
from procedures import commands, shell
from servers import Pair
from tenant_traffic import Case, await_history

CONFIG = f"""
node.threads = 1
api = {{listen = "127.0.0.1:0", key_file = "{API_KEY}"}}
admin.listen = "127.0.0.1:0"
storage.secret_key_file = "{MASTER_KEY}"
guard.allow = ["127.0.0.1/32"]
delivery.heartbeat = "500ms"
[[tenant]]
id = "ann"
[[source]]
name = "shop"
kind = "postgresql-outbox"
url_env = "SHOP_URL"
tenant = "ann"
"""
OUTBOX = """create table outbox (
    position serial, id text primary key, type text, aggregateid text,
    payload text, published_at timestamptz)"""


class Outbox(Case):
    def relay(self, name):
        """Writes rows, waits until they are marked, and returns their keys."""
        keys = []
        for row in (f"{name}-{number}" for number in range(5)):
            keys.append(f"outbox:shop:{row}")
            sql(self.shop, """insert into outbox (id, type, payload)
                              values (%s, 'a.b', %s)""",
                row, json.dumps({"tenant": "ann", "key": keys[-1]}))
        self.await_marks()
        return keys

    def await_marks(self):
        self.assertTrue(poll(lambda: not sql(
            self.shop, "select from outbox where published_at is null")))

    def test_unmarked_rows_are_read_again(self):
        pair = Pair(self)
        self.shop = self.enterContext(database())
        sql(self.shop, OUTBOX)
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "config").write_text(CONFIG)

        def stored():
            return Counter(key for key, in pair.standby.sql(
                "select key from postrider.event"))

        with serving([BINARY, "serve", "--config", folder / "config"],
                     environment(pair.host_list)
                     | {"SHOP_URL": self.shop}) as (api, _):
            endpoint = self.subscribe(api, "ann")["id"]
            survivors = self.relay("survivor")
            self.check_record(pair.primary, [("ann", key) for key in survivors])
            pair.cut()
            sent = self.relay("sent")
            self.check_record(pair.primary, [("ann", key) for key in sent])
            # The pause is lost too.
            api.call("POST", f"/v1/endpoints/{endpoint}/pause", {})
            unsent = self.relay("unsent")
            pair.fail_over()
            change = await_history(pair.address, "failover")
            self.assertEqual(change["outcome"], "jumped")
            later = self.relay("later")
            self.assertEqual(stored(), Counter(survivors + later))
            self.assertEqual([key for key in unsent if self.arrivals(key)], [])

            unmark, = commands("failover.md", "Outbox sources")
            output = shell(unmark, folder, SOURCE_URL=self.shop,
                           MISSING_FROM=change["missing_from"])
            every = survivors + sent + unsent + later
            self.assertIn(f"UPDATE {len(every)}\n", output)
            self.await_marks()
            self.check_record(pair.standby, [("ann", key) for key in every])
            self.assertEqual(stored(), Counter(every))
            self.assertEqual(
                Counter(one.payload["key"] for one in self.requests),
                Counter(every + sent))


if __name__ == "__main__":
    unittest.main()
