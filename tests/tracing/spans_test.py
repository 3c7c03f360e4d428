"""Which spans a node records, and which context receivers get."""
import json
import subprocess
import tempfile
import unittest
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

from harness import (API_KEY, BINARY, MASTER_KEY, TLS_CERT, database,
                     environment, node, poll, sql)
from tracing_case import PARENT, SAMPLED, TRACE, TracingCase, otel, traceparent


class SpansTest(TracingCase):
    def start_worker(self):
        """Returns its log."""
        log = self.enterContext(tempfile.NamedTemporaryFile())
        with otel(EXPORTER_OTLP_ENDPOINT=self.collector.url,
                  BSP_SCHEDULE_DELAY="20"):
            worker = self.enterContext(subprocess.Popen(
                [BINARY, "serve", "--role=worker", "--set=node.name=back",
                 "--set=admin.listen=127.0.0.1:0",
                 "--set=guard.allow=127.0.0.1/32",
                 "--set=http.connect_timeout=15s",
                 f"--set=http.ca_file={TLS_CERT}",
                 f"--set=storage.secret_key_file={MASTER_KEY}"],
                env=environment(self.db), stdout=log, stderr=log))
        self.addCleanup(worker.terminate)
        return Path(log.name)

    def test_one_trace_across_two_nodes_and_a_retry(self):
        self.statuses["/hook"] = 503
        self.start("node.role=api", "node.name=front")
        endpoint = self.endpoint()
        event = self.publish(traceparent=SAMPLED)
        log = self.start_worker()
        sent = self.delivered(2)
        poll(lambda: log.read_text().count(f'"trace_id":"{TRACE}"') >= 2)
        ingest, *attempts = self.collector.wait_for(3)
        self.assert_has(ingest, {
            "name": "ingest", "kind": 4, "traceId": TRACE, "status": None,
            "parentSpanId": PARENT, "service.name": "postrider",
            "service.instance.id": "front", "postrider.tenant": "acme",
            "postrider.event.id": event["id"], "postrider.event.type": "paid",
            "postrider.ingest.deliveries": 1})
        delivery = self.webhooks[0].headers["webhook-id"]
        for number, span in enumerate(attempts):
            self.assert_has(span, {
                "name": "POST", "kind": 3, "traceId": TRACE,
                "parentSpanId": ingest["spanId"], "service.instance.id": "back",
                "status": {"code": 2}, "error.type": "503",
                "http.response.status_code": 503, "server.address": "127.0.0.1",
                "http.request.resend_count": number or None,
                "postrider.endpoint.id": endpoint["id"],
                "postrider.delivery.id": delivery})
            self.assertLess(int(span["startTimeUnixNano"]),
                            int(span["endTimeUnixNano"]))
        self.assertEqual(sent, [traceparent(span) for span in attempts])
        self.assertNotEqual(*sent)

    def test_off_without_an_endpoint_or_when_disabled(self):
        expected = []
        for variables in ({"EXPORTER_OTLP_ENDPOINT": ""},
                          {"SDK_DISABLED": " True"},
                          {"TRACES_EXPORTER": "none"}):
            self.start(**variables)
            if not expected:
                self.endpoint(ordering="fifo")
            self.publish(traceparent=SAMPLED)
            self.publish()
            expected += [SAMPLED, None]
            self.assertEqual(self.delivered(len(expected)), expected)
            self.assertEqual(self.logged("tracing"), [])
            self.nodes.close()
        self.assertEqual(self.collector.received, [])

    def test_sql_events_keep_one_trace(self):
        self.statuses["/hook"] = 503
        self.start()
        self.endpoint()
        self.publish_in_sql(SAMPLED, None)
        spans = self.collector.wait_for(4)
        (own,), = sql(self.db, "select replace(id::text, '-', '') "
                               "from postrider.event where traceparent is null")
        self.assertCountEqual(
            [(span["traceId"], span.get("parentSpanId")) for span in spans],
            2 * [(TRACE, PARENT), (own, None)])
        self.assertCountEqual(self.delivered(4), map(traceparent, spans))

    def test_every_publishing_route_continues_the_header(self):
        self.start()
        event = {"tenant": "acme", "type": "paid", "payload": {}}
        routes = {"/v1/events": event, "/v1/events/batch": [event],
                  "/api/v1/app/acme/msg": {"eventType": "paid", "payload": {}}}
        for path, body in routes.items():
            with closing(HTTPConnection("127.0.0.1", self.api.port)) as http:
                http.request("POST", path, json.dumps(body), {
                    "Authorization": f"Bearer {API_KEY.read_text().strip()}",
                    "Content-Type": "application/json", "traceparent": SAMPLED})
                self.assertLess(http.getresponse().status, 300, path)
        self.assertEqual([(span["traceId"], span.get("parentSpanId"))
                          for span in self.collector.wait_for(3, "ingest")],
                         3 * [(TRACE, PARENT)])

    def test_republishing_and_rejection(self):
        self.start()
        self.endpoint()
        first = self.publish(id="order-1")
        self.assertEqual(self.publish(id="order-1")["id"], first["id"])
        self.assertEqual(self.api.request("POST", "/v1/events", {
            "tenant": "acme", "type": "paid", "id": "order-1",
            "payload": 2}).status // 100, 4)
        spans = self.collector.wait_for(3, "ingest")
        self.assertEqual(
            [(span.get("postrider.ingest.result"), span.get("error.type"),
              span.get("parentSpanId")) for span in spans],
            [("accepted", None, None), ("duplicate", None, None),
             (None, "key_conflict", None)])
        attempt, = self.collector.wait_for(1, "POST")
        self.assert_has(attempt, {"parentSpanId": spans[0]["spanId"],
                                  "status": None, "error.type": None})

    def test_cloud_events_and_both_kinds_of_source_have_an_ingest_span(self):
        app = self.enterContext(database())
        sql(app, """
            create table outbox as select '1' as id, 'paid' as type,
              '{}' as payload, 'a' as aggregateid, %s as headers,
              null::timestamptz as published_at;
            alter table outbox add primary key (id)""",
            json.dumps({"traceparent": SAMPLED}))
        file = self.enterContext(tempfile.NamedTemporaryFile("w"))
        file.write(f"""
            [[tenant]]
            id = "acme"
            [[source]]
            name = "shop"
            kind = "postgresql-outbox"
            url = "{app}"
            tenant = "acme"
            columns = {{ headers = "headers", order = "id" }}
            [[source]]
            name = "git"
            tenant = "acme"
            provider = "gitlab"
            secret = "a-token-of-some-length"
            """)
        file.flush()
        with otel(EXPORTER_OTLP_ENDPOINT=self.collector.url,
                  BSP_SCHEDULE_DELAY="20"):
            api, _ = self.enterContext(
                node(self.db, POSTRIDER_CONFIG=file.name))
        for path, headers in (
                ("/in/git", {"X-Gitlab-Token": "a-token-of-some-length"}),
                ("/v1/events", {
                    "Authorization": f"Bearer {API_KEY.read_text().strip()}",
                    "ce-specversion": "1.0", "ce-id": "1", "ce-source": "/a",
                    "ce-type": "cloud", "ce-tenant": "acme"})):
            with closing(HTTPConnection("127.0.0.1", api.port)) as connection:
                connection.request("POST", path, "{}", headers | {
                    "Content-Type": "application/json", "traceparent": SAMPLED})
                response = connection.getresponse()
                self.assertLess(response.status, 300, response.read())
        self.assertCountEqual(
            [(span["postrider.event.type"], span["parentSpanId"])
             for span in self.collector.wait_for(3)],
            [(kind, PARENT) for kind in ("paid", "webhook", "cloud")])

    def test_an_unsampled_parent_is_forwarded_unchanged(self):
        unsampled = f"00-{TRACE}-{PARENT}-00"
        self.start()
        self.endpoint()
        self.publish(traceparent=unsampled)
        self.publish_in_sql(unsampled)
        self.assertEqual(self.delivered(2), 2 * [unsampled])
        self.nodes.close()
        self.assertEqual(self.collector.received, [])

    def test_a_ratio_samples_whole_traces(self):
        self.start(TRACES_SAMPLER="parentbased_traceidratio",
                   TRACES_SAMPLER_ARG="0.5")
        self.endpoint(batch={"max_events": 100})
        self.endpoint(batch={"max_events": 100})
        self.api.call("POST", "/v1/events/batch", 400 * [
            {"tenant": "acme", "type": "paid", "payload": {}}])
        self.publish_in_sql(*400 * [None])
        poll(lambda: 1600 == sum(
            len(json.loads(one.body)) for one in self.webhooks))
        self.nodes.close()
        traces = {}
        for span in self.collector.spans():
            traces.setdefault(span["traceId"], []).append(span["name"])
        shapes = [sorted(names) for names in traces.values()]
        over_http = shapes.count(["POST", "POST", "ingest"])
        in_sql = shapes.count(["POST", "POST"])
        self.assertEqual(over_http + in_sql, len(shapes))
        # Six standard deviations. A second chance would add 100 to `in_sql`.
        self.assertAlmostEqual(over_http, 200, delta=60)
        self.assertAlmostEqual(in_sql, 200, delta=60)

    def test_a_batch_has_a_span_for_each_delivery_and_keeps_its_body(self):
        self.statuses["/hook"] = 503
        self.start()
        self.endpoint(batch={"max_events": 2, "max_wait_ms": 60_000},
                      ordering="fifo", retry="100ms attempts=5")
        other = f"00-{'1' * 32}-{PARENT}-01"
        self.publish_in_sql(SAMPLED, other)
        poll(lambda: len(self.collector.spans()) >= 4)
        first, retry = self.webhooks[:2]
        self.assertEqual(first.body, retry.body)
        self.assertEqual(
            [item["traceparent"] for item in json.loads(first.body)],
            [SAMPLED, other])
        for number, request in enumerate((first, retry)):
            leader, companion = self.collector.spans()[2 * number:][:2]
            self.assertEqual(request.headers["traceparent"],
                             traceparent(leader))
            self.assert_has(companion, {
                "traceId": "1" * 32, "postrider.batch.size": 2,
                "links": [{"traceId": TRACE, "spanId": leader["spanId"]}]})

    def test_exports_no_secret(self):
        self.start("log.level=debug",
                   EXPORTER_OTLP_ENDPOINT=f"{self.collector.url}/hidden-1",
                   EXPORTER_OTLP_HEADERS="api-key=hidden-2,hidden-3")
        endpoint = self.endpoint("/hidden-4?token=hidden-5",
                                 headers={"X-Key": "hidden-6"})
        self.publish(payload="hidden-7", headers={"X-User": "hidden-8"},
                     id="hidden-9", ordering_key="hidden-10")
        self.assertEqual(self.collector.wait_for(2)[1]["url.full"],
                         f"{self.origin}/REDACTED")
        written = self.api.log.read_bytes() + b"".join(
            export.body for export in self.collector.received)
        self.assertNotIn(b"hidden", written)
        self.assertNotIn(endpoint["secret"].encode(), written)


if __name__ == "__main__":
    unittest.main()
