"""Sources that outwait their broker's timeouts and expiry times."""
import signal
import sys
import time
from pathlib import Path

from harness import poll, sql

sys.path.append(str(Path(__file__).resolve().parents[1] / "sources"))
from parking_cases import (LARGE, QUOTA, SHORT_LEASE, TENANTS,  # noqa: E402
                           numbers)
from queue_case import GUARD  # noqa: E402
from runtime_case import SourceCase, table  # noqa: E402


class BrokerClockCase(SourceCase):
    """Each source has a queue of its name, and that name as its event type.

    A subclass has `create(name)`, which returns the source's connection keys,
    and `send(name, tenant, bodies)`. Each of two nodes runs for `patience`
    seconds. No source has ids, so that a repeated message would show.
    """

    patience = 0
    restarts = 0  # of the first node, while the sources wait

    def setUp(self):
        super().setUp()
        self.sources = {}
        self.expected = {}
        self.stopped = {"stopped"}

    def add_source(self, name, **keys):
        self.sources[name] = {"name": name, "type": name, "id": "",
                              "tenant": "header:tenant"} | keys

    def produce(self, name, tenant, bodies):
        self.send(name, tenant, bodies)
        self.expected.setdefault((name, tenant), []).extend(bodies)

    def config(self, without=()):
        return GUARD + TENANTS + "".join(
            table("endpoint", tenant=tenant, uid="hook", types=["*"],
                  url=self.origin + "/hook") for tenant in ("acme", "free")
        ) + "".join(table("source", **keys) for name, keys
                    in self.sources.items() if name not in without)

    def published(self, name, tenant):
        return [row[0] for row in sql(
            self.db,
            "select convert_from(payload, 'UTF8') from postrider.event "
            "where type = %s and tenant = %s order by first_delivery",
            name, tenant)]

    def await_published(self, name, tenant):
        self.eventually(lambda: self.published(name, tenant),
                        self.expected[name, tenant])

    def send_more(self, first):
        for name in "throttled", "full", "strict", "blocked", "stopped":
            self.produce(name, "acme", numbers(first, first + 12))
        for name in "throttled", "full", "strict":
            self.produce(name, "free", numbers(first, first + 12))

    def while_stopped(self):
        """The sources in `stopped` have read their queues, and are stopped."""

    def wait_and_move(self):
        """Returns the second node, once it has published everything."""
        for name, keys in {"throttled": {}, "full": {"max_parked": "4KiB"},
                           "strict": {"strict": True},
                           "blocked": {"strict": True},
                           "stopped": {}, "idle": {}}.items():
            self.add_source(name, **self.create(name), **keys)
            self.produce(name, "acme", numbers(0, 3))
        first = self.start(self.config(), QUOTA, *SHORT_LEASE)
        for name, tenant in self.expected:
            self.await_published(name, tenant)
        first.reload(self.config(without=self.stopped))
        for name in self.stopped:
            poll(lambda name=name: first.status(name)["state"] == "unowned")
        self.while_stopped()
        for name in "throttled", "full", "strict":
            self.produce(name, "free", [LARGE])
        self.send("blocked", "acme", ["{"])
        self.send_more(3)
        self.await_published("throttled", "acme")
        for _ in range(self.restarts):
            time.sleep(3)
            self.assertEqual(first.stop(), 0)
            first = self.start(self.config(without=self.stopped), QUOTA,
                               *SHORT_LEASE)
        time.sleep(self.patience)

        second = self.start(self.config(without=self.stopped), QUOTA, name="b")
        first.stop(signal.SIGKILL)
        self.send_more(15)
        self.await_published("throttled", "acme")
        time.sleep(self.patience)
        for name, cause in {"throttled": "throttled", "full": "parking_full",
                            "strict": "throttled",
                            "blocked": "failed_row"}.items():
            self.eventually(
                lambda name=name: second.status(name)["condition"].get("cause"),
                cause)
            self.assertEqual(self.published(name, "free"), [])

        second.reload(self.config())
        second.api.call("PATCH", "/v1/tenants/free", {"daily_bytes": 10**6})
        second.cli("sources", "discard", "blocked", "--all",
                   "--yes").check_returncode()
        self.produce("idle", "acme", ["3"])
        for name, tenant in self.expected:
            self.await_published(name, tenant)
        for name in self.sources.keys() - {"expired"}:
            self.assertNotIn("slot_loss", second.status(name), name)
        return second
