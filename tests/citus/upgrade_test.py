"""A database that the last release distributed is upgraded under its node."""
import sys
from pathlib import Path
from unittest.mock import patch

from citus_cluster import CitusCluster
from harness import postrider

sys.path += [str(Path(__file__).parents[1] / folder)
             for folder in ("compatibility", "failover")]
from release_binary import run_for_releases  # noqa: E402
from tenant_traffic import Case, event, misbehave  # noqa: E402

TENANTS = [f"t{number}" for number in range(6)]


class Upgrade(Case):
    first = "0.2.0"

    def publish_batch(self, api, key):
        self.insist(api, "POST", "/v1/events/batch",
                    [event(tenant, key) for tenant in TENANTS])
        self.accepted += [(tenant, key) for tenant in TENANTS]

    def test_both_releases_publish_and_deliver(self):
        coordinator = self.enterContext(
            CitusCluster(2, "fsync=off")).coordinator
        db = coordinator.url
        with patch("harness.BINARY", self.old):
            postrider("migrate", "distribute", "--shards", "4", db=db)
            old, _ = self.enterContext(self.node(db, "node.name=old"))
        self.receiver.respond = misbehave
        for tenant in TENANTS:
            self.subscribe(old, tenant)
        self.publish_batch(old, "batch-0")

        postrider("migrate", "up", db=db)
        self.publish_batch(old, "batch-1")
        self.await_drain(coordinator)
        new, _ = self.enterContext(self.node(db, "node.name=new"))
        with self.load(1, [old, new], db, TENANTS):
            for number in range(4):  # the first two are duplicates
                self.publish_batch(new, f"batch-{number}")
            self.await_more(60)

        self.await_drain(coordinator)
        self.assertCountEqual(set(self.accepted), [
            (one.tenant, one.payload["key"]) for one in self.requests
            if one.status == 204])
        self.check_order()
        self.check_no_duplicate_or_gap()


if __name__ == "__main__":
    run_for_releases(Upgrade)
