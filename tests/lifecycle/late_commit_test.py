"""Transactions that stay open across a probe, or across a join."""
import time
import unittest
from contextlib import closing, contextmanager

import psycopg2
from lifecycle_case import LifecycleCase


class LateCommitCase(LifecycleCase):
    status = 204

    def respond(self, request):
        return self.status

    @contextmanager
    def uncommitted(self, numbers):
        with closing(psycopg2.connect(self.db)) as producer, producer:
            producer.cursor().execute(
                "select postrider.publish(%s, 'a', "
                "jsonb_build_object('n', n)) from unnest(%s) as n",
                [self.tenant, list(numbers)])
            yield

    def expect(self, count):
        self.wait(lambda: len(self.requests) >= count)
        self.assertEqual(self.numbers(), list(range(count)))


class Probes(LateCommitCase):
    def check_probe(self, **fields):
        endpoint = self.endpoint(commit_order=True, **fields)
        self.status = 410
        self.publish([0])
        self.wait(
            lambda: self.get(endpoint + "/health")["state"] == "suspended")
        self.status = 204
        with self.uncommitted([1]):
            self.publish([2])
            time.sleep(3)  # for the owner to choose its probe
        self.expect(3)

    def test_a_probe_keeps_commit_order(self):
        self.check_probe()

    def test_a_numbered_probe_keeps_commit_order(self):
        self.check_probe(stream_sequence=True)


class JoinsOnOneNode(LateCommitCase):
    settings = ("delivery.heartbeat=200ms", "health.ramp_start=1000")
    differing = "id"

    def joiner(self, backlog, **fields):
        """An endpoint outside the partition of group g."""
        endpoint = self.endpoint(**fields)
        other = self.endpoint_elsewhere(self.differing)
        self.api.call("PATCH", other, {"order_group": "g"})
        if backlog:
            self.publish(range(backlog))
        return endpoint

    def check_join(self, backlog, open_for):
        endpoint = self.joiner(backlog, rate=5, timeout_seconds=3)
        with self.uncommitted(range(backlog, 400)):
            self.api.call("PATCH", endpoint, {"order_group": "g"})
            time.sleep(open_for)
        self.publish(range(400, 450))
        self.api.call("PATCH", endpoint, {"rate": None})
        self.expect(450)

    def test_a_commit_during_the_pause_keeps_its_place(self):
        self.check_join(backlog=200, open_for=2)

    def test_a_commit_after_the_pause_keeps_its_place(self):
        self.check_join(backlog=200, open_for=6)

    def test_a_commit_for_an_idle_endpoint_keeps_its_place(self):
        self.check_join(backlog=0, open_for=0)


class JoinsOnTwoNodes(JoinsOnOneNode):
    workers = ("worker", "second")
    differing = "owner"


if __name__ == "__main__":
    unittest.main()
