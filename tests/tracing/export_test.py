"""How spans reach the collector, and what happens when they do not."""
import socket
import subprocess
import unittest

from harness import (BINARY, MASTER_KEY, TLS_CERT, TLS_KEY, environment, poll,
                     postrider)
from mock_collector import Collector
from tracing_case import SAMPLED, TRACE, TracingCase, otel


class ExportTest(TracingCase):
    def deliver(self, count):
        before = len(self.webhooks)
        for _ in range(count):
            self.publish()
        self.delivered(before + count)

    def test_json_with_gzip_headers_and_mutual_tls(self):
        self.collector = self.enterContext(Collector(mutual_tls=True))
        self.start(
            EXPORTER_OTLP_TRACES_ENDPOINT=f"{self.collector.url}/in?a=1",
            EXPORTER_OTLP_PROTOCOL="HTTP/JSON",
            EXPORTER_OTLP_COMPRESSION="gzip",
            EXPORTER_OTLP_HEADERS="Authorization=Basic%20YQ==, x-team = a+b",
            EXPORTER_OTLP_CERTIFICATE=str(TLS_CERT),
            EXPORTER_OTLP_CLIENT_CERTIFICATE=str(TLS_CERT),
            EXPORTER_OTLP_CLIENT_KEY=str(TLS_KEY), SERVICE_NAME="hooks",
            RESOURCE_ATTRIBUTES="service.name=other,region=K%C3%B6ln")
        self.endpoint()
        self.publish(traceparent=SAMPLED)
        ingest, attempt = self.collector.wait_for(2)
        self.assertEqual(
            [attempt[key] for key in ("traceId", "parentSpanId", "service.name",
                                      "region", "http.response.status_code")],
            [TRACE, ingest["spanId"], "hooks", "Köln", 204])
        export = self.collector.accepted[0]
        self.assertEqual(export.path, "/in?a=1")
        self.assertEqual(
            [export.headers[name] for name in
             ("Content-Type", "Content-Encoding", "Authorization", "x-team")],
            ["application/json", "gzip", "Basic YQ==", "a+b"])
        self.assertEqual(self.warnings(), [])

    def test_retries_after_503(self):
        answers = [(503, b""), (429, b"")]
        self.collector.answer = lambda: answers.pop() if answers else (200, b"")
        self.start()
        self.publish()
        poll(lambda: self.counted("exported") == 1)
        self.assertEqual(
            [(one.path, one.headers["Content-Type"], one.body)
             for one in self.collector.received],
            3 * [("/v1/traces", "application/x-protobuf",
                  self.collector.accepted[0].body)])
        self.assertEqual((self.counted("failed"), self.warnings()), (0, []))

    def test_does_not_retry_a_rejection_and_warns_once(self):
        one_rejected = b"\x0a\x02\x08\x01"
        answers = [(200, one_rejected), (500, b""), (401, b"")]
        self.collector.answer = answers.pop
        self.start()
        for failed in 1, 2, 3:
            self.publish()
            poll(lambda n=failed: self.counted("failed") == n)
        self.assertEqual(len(self.collector.received), 3)
        self.assertEqual(self.counted("exported"), 0)
        self.assertEqual(poll(self.warnings), [
            f"could not export 1 spans to {self.collector.url}: "
            "the collector returned 401"])

    def test_delivers_while_the_collector_refuses_connections(self):
        closed = self.enterContext(socket.socket())
        closed.bind(("127.0.0.1", 0))
        port = closed.getsockname()[1]
        self.start(EXPORTER_OTLP_ENDPOINT=f"http://127.0.0.1:{port}",
                   BSP_EXPORT_TIMEOUT="1000")
        self.endpoint()
        self.deliver(5)
        poll(lambda: self.counted("failed") == 10)
        self.assertIn("connect_refused", poll(self.warnings)[0])

    def test_delivers_and_stops_while_the_collector_hangs(self):
        self.collector.answer = self.collector.hang
        self.start(EXPORTER_OTLP_TIMEOUT="0", BSP_EXPORT_TIMEOUT="0",
                   BSP_MAX_QUEUE_SIZE="4", BSP_MAX_EXPORT_BATCH_SIZE="1")
        self.endpoint()
        self.deliver(1)
        poll(lambda: self.collector.received)
        self.deliver(19)
        # Of 40 spans one is in flight and four are queued.
        poll(lambda: self.counted("dropped") == 35)
        self.api.process.terminate()
        self.assertEqual(self.api.process.wait(60), 0)
        self.assertEqual(len(self.collector.received), 1)
        self.assertIn("dropped 35 spans", " ".join(self.warnings()))

    def test_a_request_times_out_and_is_repeated(self):
        answers = [self.collector.hang]
        self.collector.answer = lambda: (
            answers.pop()() if answers else (200, b""))
        self.start(EXPORTER_OTLP_TIMEOUT="2000")
        self.publish()
        poll(lambda: self.counted("exported") == 1)
        self.assertGreater(len(self.collector.received), 1)

    def test_shutdown_and_process_flush_the_queue(self):
        self.start("node.role=api", BSP_SCHEDULE_DELAY="600000")
        self.endpoint()
        self.publish()
        self.assertEqual(self.collector.received, [])
        self.nodes.close()
        ingest, = self.collector.wait_for(1)
        with otel(EXPORTER_OTLP_ENDPOINT=self.collector.url,
                  BSP_SCHEDULE_DELAY="600000"):
            postrider("process", "--set=guard.allow=127.0.0.1/32",
                      f"--set=http.ca_file={TLS_CERT}",
                      f"--set=storage.secret_key_file={MASTER_KEY}", db=self.db)
        attempt, = self.collector.wait_for(1, "POST")
        self.assertEqual(attempt["parentSpanId"], ingest["spanId"])

    def test_the_demo_names_a_bad_variable(self):
        with otel(EXPORTER_OTLP_ENDPOINT=self.collector.url,
                  EXPORTER_OTLP_PROTOCOL="grpc"):
            demo = subprocess.run(
                [BINARY, "dev", "--rate=0", "--for=1s"], env=environment(),
                text=True, capture_output=True, check=True)
        self.assertIn("OTEL_EXPORTER_OTLP_PROTOCOL: grpc", demo.stderr)

    def test_a_bad_variable_is_named_and_the_node_starts(self):
        for name, value in (("EXPORTER_OTLP_PROTOCOL", "grpc"),
                            ("EXPORTER_OTLP_CERTIFICATE", str(MASTER_KEY)),
                            ("EXPORTER_OTLP_CLIENT_KEY", str(TLS_KEY))):
            with otel(EXPORTER_OTLP_ENDPOINT=self.collector.url,
                      **{name: value}):
                checked = subprocess.run(
                    [BINARY, "check-config", "--embedded"], env=environment(),
                    text=True, capture_output=True, check=True)
            self.assertRegex(checked.stderr,
                             f"OTEL_{name}: warning: .*tracing is off")
            self.start(**{name: value})
            self.publish()
            self.assertRegex(poll(self.warnings)[0],
                             f"^OTEL_{name}: .*tracing is off")
            self.nodes.close()
        self.assertEqual(self.collector.received, [])


if __name__ == "__main__":
    unittest.main()
