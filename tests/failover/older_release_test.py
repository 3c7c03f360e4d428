"""Failovers while a node of a release runs, and rollbacks after a jump."""
import sys
from contextlib import ExitStack, contextmanager
from pathlib import Path
from unittest.mock import patch

from harness import postrider
from procedures import commands, shell
from servers import Pair
from tenant_traffic import Case, await_history

sys.path.append(str(Path(__file__).parents[1] / "compatibility"))
from release_binary import run_for_releases  # noqa: E402


class OlderRelease(Case):
    @contextmanager
    def old_node(self, db):
        with ExitStack() as stack:
            with patch("harness.BINARY", self.old):
                clients = stack.enter_context(self.node(db))
            yield clients

    def send(self, api, server, key, tenants=("ann",)):
        """Returns the events, once their deliveries are recorded."""
        events = [(tenant, f"{key}-{tenant}") for tenant in tenants]
        for one in events:
            self.publish(api, *one)
        self.await_drain(server)
        for _, key in events:
            self.await_arrival(key)
        return events

    def lose_events(self, api, pair, tenants=("ann",)):
        for tenant in tenants:
            self.subscribe(api, tenant)
        self.send(api, pair.primary, "kept", tenants)
        pair.cut()
        for number in range(3):
            self.send(api, pair.primary, f"lost-{number}", tenants)
        pair.fail_over()

    def check_rollback_after_a_jump(self):
        pair = Pair(self)
        db = pair.address
        # Bea's stream gets its first number since the jump from the old node.
        tenants = "ann", "bea"
        with self.node(db) as (api, _):
            self.lose_events(api, pair, tenants)
            self.assertEqual(await_history(db, "failover")["outcome"], "jumped")
            self.send(api, pair.standby, "jumped")
        if not self.release.includes("0.3.0"):
            raise_ids, = commands("upgrading.md", "Rolling back after a jump")
            shell(raise_ids, pair.standby.folder, DATABASE_URL=db)
        for key, node in ("rolled-back", self.old_node), ("again", self.node):
            before = self.requests[:]
            with node(db) as (api, _):
                self.check_numbers_rise(
                    before, self.send(api, pair.standby, key, tenants))
        self.check_record(pair.standby, self.accepted[-4:])


class WithoutHistory(OlderRelease):
    """What docs/upgrading.md says of a release that notices no failover."""

    first = last = "0.2.0"

    def test_nothing_jumps_until_it_is_gone_and_a_restore_is_declared(self):
        pair = Pair(self)
        db = pair.address
        with self.node(db) as (api, admin):
            with self.old_node(db):
                self.lose_events(api, pair)
                change = await_history(db, "failover")
                self.assertEqual((change["outcome"], change["sequence_offset"]),
                                 ("older_nodes", 0))
            self.send(api, pair.standby, "repeated")
            self.assertEqual(self.requests[-1].number("Stream-Sequence"), 2)
            self.assertIn("older nodes are running", admin.log.read_text())

            before = self.requests[:]
            postrider("history", "declare-restore", db=db)
            self.assertEqual(await_history(db, "declared")["outcome"], "jumped")
            self.check_numbers_rise(
                before, self.send(api, pair.standby, "jumped"))

    def test_numbers_keep_rising_after_the_documented_rollback(self):
        self.check_rollback_after_a_jump()


class WithHistory(OlderRelease):
    first = "0.3.0"

    def test_numbers_jump_while_both_versions_run(self):
        pair = Pair(self)
        db = pair.address
        with (self.node(db, "node.name=new") as (new, _),
              self.old_node(db) as (old, _)):
            self.lose_events(new, pair)
            self.assertEqual(await_history(db, "failover")["outcome"], "jumped")
            for key, api in ("old", old), ("new", new):
                before = self.requests[:]
                self.check_numbers_rise(before,
                                        self.send(api, pair.standby, key))

    def test_numbers_keep_rising_after_a_plain_rollback(self):
        self.check_rollback_after_a_jump()


if __name__ == "__main__":
    run_for_releases(WithHistory, WithoutHistory)
