"""`postrider process` delivers what is due, once, and exits by itself."""
import http.server
import json
import signal
import subprocess
import tempfile
import threading
import unittest

from harness import (
    API_KEY,
    BINARY,
    MASTER_KEY,
    TIMEOUT,
    TLS_CERT,
    environment,
    node,
    poll,
    postrider,
    sql,
)
from node_case import NodeCase

LEASES = ("delivery.lease=8s", "delivery.heartbeat=250ms", "http.timeout=3s",
          "http.connect_timeout=3s")


class Receiver(http.server.ThreadingHTTPServer):
    """Responds with the status in the path, once `gate` is open."""
    request_queue_size = 128

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            self.server.received.append(self.headers)
            self.server.gate.wait(TIMEOUT)
            self.send_response_only(int(self.path[1:]))
            self.send_header("Retry-After", "3600")
            self.end_headers()

    def __init__(self):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.received = []
        self.gate = threading.Event()
        self.gate.set()
        threading.Thread(target=self.serve_forever, args=(0.05,)).start()


class Process(NodeCase):
    settings = ("node.role=api",)

    def setUp(self):
        super().setUp()
        self.addCleanup(self.remove_leftovers)
        self.receiver = self.enterContext(Receiver())
        self.addCleanup(self.receiver.shutdown)
        self.addCleanup(self.receiver.gate.set)
        self.received = self.receiver.received

    def remove_leftovers(self):
        """A pass works for every tenant, and waits for a killed process."""
        self.api.call("DELETE", f"/v1/tenants/{self.tenant}?endpoints=delete")
        sql(type(self).db, """
            delete from postrider.delivery;
            delete from postrider.attempt;
            update postrider.partition set owner = null;
            delete from postrider.node where name <> 'compatibility'""")

    def endpoint(self, name, events, status=204, **fields):
        made = self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "types": [name], "timeout_seconds": 60,
            "url": f"http://127.0.0.1:{self.receiver.server_port}/{status}",
            **fields})
        self.publish(name, events)
        return f"/v1/endpoints/{made['id']}"

    def publish(self, name, events):
        sql(self.db, "select postrider.publish(%s, %s, '1') "
            "from generate_series(1, %s)", self.tenant, name, events)

    def start(self, *options):
        command = [BINARY, "process", *options, "--json"]
        for setting in ("guard.allow=127.0.0.1/32", "node.threads=1", *LEASES,
                        f"storage.secret_key_file={MASTER_KEY}",
                        # Parsing the system's CAs takes a tenth of a second.
                        f"http.ca_file={TLS_CERT}",
                        # Taken, so that a listener would fail.
                        f"admin.listen=127.0.0.1:{self.api.port}"):
            command += ["--set", setting]
        process = self.enterContext(subprocess.Popen(
            command, env=environment(self.db), text=True,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE))
        self.addCleanup(process.kill)
        return process

    def finish(self, process):
        output, self.log = process.communicate(timeout=TIMEOUT)
        self.assertEqual(process.returncode, 0, self.log)
        return json.loads(output)

    def expect(self, attempts, stopped_by, *options):
        report = self.finish(self.start(*options))
        self.assertEqual((report["attempts"], report["stopped_by"]),
                         (attempts, stopped_by))

    def count(self, rows):
        return sql(self.db, f"select count(*) from postrider.{rows}")[0][0]

    def assert_delivered_once(self, deliveries):
        ids = [headers["webhook-id"] for headers in self.received]
        self.assertEqual((len(ids), len(set(ids))), (deliveries, deliveries))

    def test_a_pass_delivers_what_is_due_up_to_its_limit(self):
        self.expect(0, "done")
        self.endpoint("a", 150, ordering="none")
        self.endpoint("b", 20)
        self.expect(7, "limit", "-l", "7")
        self.expect(163, "done")
        self.assert_delivered_once(170)
        self.assertEqual(self.count("partition where owner is not null"), 0)
        self.assertEqual(self.count("node where processor"), 0)

    def test_a_pass_leaves_what_cannot_be_sent_now(self):
        paused = self.endpoint("paused", 0)
        self.api.call("POST", paused + "/pause", {})
        self.publish("paused", 3)
        self.endpoint("down", 200, 502, retry="1h")
        self.endpoint("busy", 5, 429, retry="1h")
        self.endpoint("slow", 5, rate=0.001)
        self.endpoint("good", 5)
        report = self.finish(self.start())
        self.assertEqual((report["succeeded"], report["stopped_by"]),
                         (6, "waiting"))
        self.assertEqual(self.count("delivery"), 3 + 200 + 5 + 4)

    def test_a_resumed_endpoint_is_drained(self):
        paused = self.endpoint("a", 0)
        self.api.call("POST", paused + "/pause", {})
        self.publish("a", 3)
        self.expect(0, "done")
        self.api.call("POST", paused + "/resume", {})
        self.expect(3, "done")

    def test_a_degraded_endpoint_recovers_in_a_later_pass(self):
        path = self.endpoint("a", 8, 502, retry="1h", health_policy="shop")
        self.finish(self.start())
        held = self.count("delivery where attempts = 0")
        self.assertGreater(held, 0)
        self.api.call("PATCH", path, {
            "url": f"http://127.0.0.1:{self.receiver.server_port}/204"})
        self.expect(0, "done")
        sql(self.db, """
            update postrider.endpoint_health set trial_at = now()
            from postrider.endpoint e
            where e.id = endpoint and e.tenant = %s""", self.tenant)
        self.finish(self.start())
        self.assertEqual(self.count("delivery where attempts = 0"), 0)

    def test_a_blocked_stream_waits_for_a_later_pass(self):
        path = self.endpoint("a", 40, 500, profile="relay", retry="1h",
                             stream_sequence=True)
        self.expect(1, "done")
        self.api.call("PATCH", path, {
            "url": f"http://127.0.0.1:{self.receiver.server_port}/204"})
        head = self.received[0]["webhook-id"]
        self.api.call("POST", f"/v1/deliveries/{head}/retry")
        self.expect(40, "done")
        self.assertEqual(
            [int(got["X-Postrider-Stream-Sequence"]) for got in self.received],
            [1, *range(1, 41)])

    def test_concurrent_processes_send_no_duplicates(self):
        processes = [self.start("--watch") for _ in range(3)]
        shares = ("select count(*) from postrider.partition "
                  "where owner is not null group by owner order by 1")
        poll(lambda: [share for share, in sql(self.db, shares)] == [85, 85, 86])
        # An endpoint's partition is its id modulo 256.
        for partition, in sql(self.db, "select min(id) from postrider.partition"
                              " group by owner order by 1"):
            sql(self.db, "select setval(pg_get_serial_sequence("
                "'postrider.endpoint', 'id'), %s, false)", 256 + partition)
            self.endpoint("a", 0)
        self.receiver.gate.clear()
        self.publish("a", 40)
        poll(lambda: len(self.received) == 3)
        self.receiver.gate.set()
        poll(lambda: not self.count("delivery"))
        for process in processes:
            process.terminate()
        self.assertEqual([self.finish(one)["attempts"] for one in processes],
                         [40, 40, 40])
        self.assert_delivered_once(120)

    def test_passes_that_start_together_send_no_duplicates(self):
        for name in "abcdef":
            self.endpoint(name, 40)
        processes = [self.start() for _ in range(3)]
        reports = [self.finish(process) for process in processes]
        self.assertEqual(sum(report["attempts"] for report in reports), 240)
        self.assert_delivered_once(240)

    def test_the_leases_of_a_killed_process_are_waited_for(self):
        killed = self.start("--watch")
        poll(lambda: not self.count("partition where owner is null"))
        killed.kill()
        killed.wait()
        self.endpoint("a", 3)
        self.expect(3, "done")

    def test_serving_nodes_keep_their_partitions(self):
        watcher = self.start("-w")
        poll(lambda: self.count("partition where owner is not null"))
        with node(self.db, "node.name=serving", *LEASES):
            poll(lambda: self.count(
                "partition p join postrider.node n on n.id = p.owner "
                "where n.role = 'all'") == 256)
            leases = "select id, owner, epoch from postrider.partition"
            before = sorted(sql(self.db, leases))
            self.receiver.gate.clear()
            self.endpoint("a", 2)
            self.expect(0, "done")
            self.assertEqual(sorted(sql(self.db, leases)), before)
            self.receiver.gate.set()
        self.publish("a", 1)
        poll(lambda: not self.count("delivery"))
        self.assertIn("process", [
            one["role"] for one in self.api.call("GET", "/v1/nodes")["data"]])
        watcher.terminate()
        self.finish(watcher)
        self.assert_delivered_once(3)

    def test_a_signal_finishes_the_batch(self):
        self.endpoint("a", 20)
        for number in signal.SIGTERM, signal.SIGINT:
            self.received.clear()
            self.receiver.gate.clear()
            process = self.start("--watch=60000", "--limit=4")
            poll(lambda: self.received)
            process.send_signal(number)
            self.receiver.gate.set()
            self.assertEqual(self.finish(process)["succeeded"], 4)
        self.assertEqual(self.count("delivery"), 12)

    def test_watch_repeats_limited_passes(self):
        self.endpoint("a", 5)
        process = self.start("--watch", "20", "--limit", "2")
        poll(lambda: not self.count("delivery"))
        self.publish("a", 5)
        poll(lambda: not self.count("delivery"))
        process.terminate()
        self.assertEqual(self.finish(process)["stopped_by"], "signal")
        self.assert_delivered_once(10)

    def test_time_and_memory_limits_end_a_watch(self):
        self.expect(0, "time_limit", "-w", "--time-limit=1",
                    "--memory-limit=64G")
        self.endpoint("a", 1)
        self.expect(1, "memory_limit", "--watch", "--memory-limit", "1MB")

    def test_a_pass_applies_retention(self):
        sql(self.db, "select postrider.publish(%s, 'a', '1', key => 'k')",
            self.tenant)
        sql(self.db, "update postrider.event_key set created_at = '2001-01-01'")
        self.expect(0, "done")
        self.assertEqual(self.count("event_key"), 0)

    def test_declared_resources_are_applied_first(self):
        with tempfile.NamedTemporaryFile("w", suffix=".toml") as file:
            print('[[tenant]]\nid = "declared"', file=file, flush=True)
            self.expect(0, "done", "--config", file.name)
        self.assertEqual(self.count("tenant where id = 'declared'"), 1)

    def test_errors_name_their_cause(self):
        for option in ("--limit=0", "--watch=soon", "--memory-limit=lots",
                       "--time-limit=-1"):
            process = self.start(option)
            self.assertIn(option.split("=")[0], process.communicate()[1])
            self.assertEqual(process.returncode, 2)
        self.db = "postgresql://127.0.0.1:1/unreachable"
        self.assertEqual(self.start().wait(TIMEOUT), 4)

    def test_failures_are_warnings_with_a_rate_limit(self):
        self.endpoint("a.b", 200, 400, ordering="none")
        self.expect(200, "done")
        lines = [line for line in map(json.loads, self.log.splitlines())
                 if line["component"] == "delivery"]
        self.assertEqual(
            [lines[0][name] for name in ("level", "type", "msg")],
            ["warn", "a.b",
             "attempt failed: status 400; dead-lettered as rejected"])
        self.assertIn(lines[0]["delivery"],
                      [headers["webhook-id"] for headers in self.received])
        self.assertLess(len(lines), 200)

    def test_a_reset_restarts_the_schedule_and_keeps_the_history(self):
        self.endpoint("a", 1, 500, retry="1h 9h")
        delivery = self.api.call("GET", "/v1/deliveries")["data"][0]["id"]
        path = f"/v1/deliveries/{delivery}"
        client = ("--url", f"http://127.0.0.1:{self.api.port}",
                  "--token-file", str(API_KEY))

        def exhaust():
            for hours in 1, 9:
                self.expect(1, "done")
                self.assertEqual(sql(self.db, """
                    select round(extract(epoch from due_at - now()) / 3600)
                    from postrider.delivery"""), [(hours,)])
                self.assertEqual(
                    self.api.request("POST", path + "/reset").status, 409)
                self.api.call("POST", path + "/retry")
            self.expect(1, "done")
            self.assertEqual(self.api.call("GET", path)["reason"], "exhausted")
            return self.api.call("GET", path + "/attempts")["data"]

        first = exhaust()
        postrider("deliveries", "reset", delivery, *client)
        exhaust()
        postrider("dead-letters", "retry", "--reset", "--yes", "--expect", "1",
                  *client)
        history = exhaust()
        self.assertEqual([one["id"] for one in history[:3]],
                         [one["id"] for one in first])
        self.assertEqual(len({one["id"] for one in history}), 9)
        self.assertEqual(
            [(got["webhook-id"], got["X-Postrider-Attempt"])
             for got in self.received],
            [(delivery, number) for number in "012" * 3])

    def test_a_reset_waits_for_older_nodes(self):
        self.endpoint("a", 1, 400)
        self.expect(1, "done")
        sql(self.db, "insert into postrider.node (id, name, lease_ms) "
            "values (gen_random_uuid(), 'old', 600000)")
        refused = self.api.request("POST", "/v1/dead-letters/retry",
                                   {"expect_count": 1, "reset": True})
        self.assertEqual(refused.json()["code"], "upgrade_in_progress")


if __name__ == "__main__":
    unittest.main()
