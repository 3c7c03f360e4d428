"""Kafka endpoints on three Apache Kafka brokers, read by the Java client."""
import base64
import ctypes
import json
import os
import subprocess
import tempfile
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from unittest import mock

import harness
from harness import migrated_database, node, poll, serving, sql
from json_server import json_server
from kafka_server import JAVA, ROOT, kafka_cluster, require_kafka
from replicated_broker_case import KEYS, ReplicatedBrokerCase
from runtime_case import table
from svix_sdk import TOOLS

LOGIN = {"type": "basic", "username": "relay", "password": "s3cret"}
SCRAM = ["SCRAM-SHA-256", "SCRAM-SHA-512"]
TOKEN_LIFE = 10


def jwt(seconds):
    parts = [{"alg": "none"}, {"sub": "relay", "exp": time.time() + seconds}]
    return "".join(base64.urlsafe_b64encode(json.dumps(part).encode())
                   .decode().rstrip("=") + "." for part in parts)


@contextmanager
def rotating(file):
    """Keeps a short-lived token in the file."""
    done = threading.Event()

    def rotate():
        while not done.wait(0.5):
            file.with_suffix(".new").write_text(jwt(TOKEN_LIFE) + "\n")
            file.with_suffix(".new").replace(file)
    with ThreadPoolExecutor() as pool:
        pool.submit(rotate)
        try:
            yield
        finally:
            done.set()


class KafkaCluster(ReplicatedBrokerCase):
    @classmethod
    def setUpClass(cls):
        cls.brokers = cls.enterClassContext(kafka_cluster())
        cls.java = cls.enterClassContext(subprocess.Popen(
            [*JAVA, ROOT / "tests/interop/kafka/Client.java",
             ",".join(broker.address for broker in cls.brokers)],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL, encoding="utf-8"))
        super().setUpClass()

    def ask(self, command, *words):
        print(command, self.name, *words, file=self.java.stdin, flush=True)
        return json.loads(self.java.stdout.readline())

    def create_topic(self, *settings):
        self.assertIs(self.ask("create", 6, *settings), True)
        self.wait_until_in_sync()

    def wait_until_in_sync(self, replicas=3):
        self.assertTrue(poll(lambda: [
            isinstance(one, dict) and len(one["isr"])
            for one in self.ask("describe")] == [replicas] * 6))

    def url(self, scheme="kafkas", listener="tls_address"):
        servers = ",".join(getattr(one, listener) for one in self.brokers)
        return f"{scheme}://{servers}/{self.name}"

    def defaults(self):
        return {"url": self.url(), "auth": LOGIN}

    def values(self):
        return sorted(json.loads(one["value"]) for one in self.ask("read"))

    def use_another_node(self, running):
        self.api, _ = self.enterContext(running)
        self.api.call("PUT", f"/v1/tenants/{self.name}", {})

    def check_records(self):
        records = self.ask("read")
        for one in records:
            self.assertEqual(
                (one["key"], one["partition"]),
                (KEYS[int(one["value"]) % 16], one["java_partition"]))
        self.assert_complete_and_ordered(
            [(one["headers"], one["value"]) for one in records])

    def test_leader_is_killed_under_load(self):
        self.create_topic("min.insync.replicas=2")
        self.strict_endpoint()
        leader = self.brokers[self.ask("describe")[0]["leader"]]
        with self.load():
            leader.kill()
            self.addCleanup(self.wait_until_in_sync)
            self.addCleanup(leader.start)
            self.wait_until_in_sync(2)
            self.wait_for_more(500)
        self.check_records()

    def test_too_few_in_sync_replicas(self):
        self.create_topic("min.insync.replicas=3")
        self.strict_endpoint(timeout_seconds=1)
        with self.load():
            self.brokers[2].kill()
            try:
                self.wait_until_in_sync(2)
                before = len(self.attempts())
                self.assertTrue(poll(lambda: any(
                    "too few in-sync replicas" in detail
                    for _, detail, _ in self.attempts()[before:])),
                    set(self.attempts()[before:]))
                self.assertLess(self.delivered(), self.sent)
            finally:
                self.brokers[2].start()
            self.wait_until_in_sync()
        self.check_records()

    def test_only_the_oversized_record_is_rejected(self):
        self.create_topic("max.message.bytes=50000")
        self.endpoint(ordering="none", ordering_key="event")
        sql(self.db, """
            select postrider.publish(%s, 'order.paid', to_jsonb(repeat('x', n)),
                                     ordering_key => 'same')
            from unnest('{1, 2, 60000, 3, 30000, 30001}'::int[]) as n""",
            self.name)
        self.wait_for("succeeded", 5)
        self.wait_for("broker_rejected")
        self.assertEqual(list(map(len, self.values())),
                         [1, 2, 3, 30000, 30001])
        self.assertEqual({final for _, _, final in self.attempts()}, {True})

    def test_missing_topic_is_named_and_then_used(self):
        self.endpoint()
        self.send(1)
        self.wait_for("broker_unavailable")
        self.assertIn("the topic does not exist", self.attempts()[-1][1])
        self.create_topic()
        self.wait_for("succeeded")
        self.assertEqual(self.values(), [1])

    def test_wrong_password_and_missing_tls(self):
        self.create_topic()
        for fields, expected in (
                ({"auth": LOGIN | {"password": "wrong"}}, "check the user"),
                ({"url": self.url("kafka")}, "TLS")):
            self.assertIn(expected, self.probe(self.endpoint(**fields))[1])

    def test_scram_with_the_system_library(self):
        self.create_topic()
        version = ctypes.CDLL("librdkafka.so.1").rd_kafka_version()
        for mechanism in SCRAM:
            error, detail = self.probe(
                self.endpoint(target={"sasl_mechanism": mechanism}))
            if version >= 0x02060100:
                self.assertEqual(error, "succeeded")
            else:
                self.assertEqual(error, "broker_auth")
                self.assertRegex(detail, r"librdkafka 2\..* needs 2\.6\.1")

    def test_scram_with_a_current_library(self):
        library = TOOLS / "librdkafka/lib"
        if not library.exists():
            self.skipTest(f"{library} is missing")
        self.create_topic()
        self.db = self.enterContext(migrated_database())
        with mock.patch.dict(os.environ, LD_LIBRARY_PATH=str(library)):
            self.use_another_node(node(self.db, *self.settings))
        for mechanism in SCRAM:
            self.endpoint(target={"sasl_mechanism": mechanism},
                          auth=LOGIN | {"username": f"only-{mechanism}"})
        self.send(1)
        self.wait_for("succeeded", 2)
        self.assertEqual(self.values(), [1, 1])
        error, detail = self.probe(self.endpoint(
            target={"sasl_mechanism": SCRAM[0]},
            auth=LOGIN | {"password": "wrong"}))
        self.assertEqual(error, "broker_auth")
        self.assertNotIn("librdkafka", detail)

    def test_oauthbearer_outlasts_its_tokens(self):
        issued = []

        def issue(headers, _):
            if headers["Authorization"] != "Basic YTpi":
                return 401, {"error": "invalid_client"}
            issued.append(jwt(4))
            return 200, {"access_token": issued[-1], "expires_in": 4}

        self.create_topic()
        auth = {"type": "oauth2", "client_id": "a", "client_secret": "b",
                "token_url": f"http://{self.enterContext(json_server(issue))}"}
        self.strict_endpoint(auth=auth)
        with self.load():
            self.assertTrue(poll(lambda: len(issued) >= 5))
        self.assertEqual(set(self.errors()), {"succeeded"})
        self.check_records()
        for given, expected in (
                (auth | {"client_secret": "c"}, "401 (invalid_client)"),
                ({"type": "bearer", "token": jwt(-60)}, "refused the OAUTH")):
            error, detail = self.probe(self.endpoint(auth=given))
            self.assertEqual(error, "broker_auth")
            self.assertIn(expected, detail)

    def test_grant_with_a_token_file_for_an_endpoint_and_a_source(self):
        self.create_topic()
        self.db = self.enterContext(migrated_database())
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        token, config = folder / "token", folder / "node.toml"
        grant = {"url": self.url(), "token_file": str(token)}
        config.write_text(
            table("tenant", id="copy")
            + table("grant", tenant=self.name, **grant)
            + table("grant", source="back", **grant)
            + table("source", name="back", kind="kafka", url=self.url(),
                    auth={"type": "grant"}, tenant="copy", type="copied"))
        command = [harness.BINARY, "serve", "--config", config]
        for setting in ("api.listen=127.0.0.1:0", "admin.listen=127.0.0.1:0",
                        f"api.key_file={harness.API_KEY}", *self.settings,
                        f"storage.secret_key_file={harness.MASTER_KEY}",
                        f"http.ca_file={harness.TLS_CERT}"):
            command += ["--set", setting]
        self.use_another_node(serving(command, harness.environment(self.db)))
        self.endpoint(auth={"type": "grant"})
        self.send(1)
        self.wait_for("broker_auth")
        self.assertIn("cannot read the grant's token_file",
                      self.attempts()[0][1])
        self.enterContext(rotating(token))
        self.wait_for("succeeded")
        self.assertEqual(poll(lambda: sql(
            self.db, "select convert_from(payload, 'UTF8') from postrider.event"
            " where tenant = 'copy'")), [("1",)])
        before, expired_at = len(self.attempts()), time.time() + TOKEN_LIFE + 1
        while time.time() < expired_at:
            delivered = self.delivered()
            self.send(2)
            self.wait_for("succeeded", delivered + 1)
        self.assertEqual(set(self.errors()[before:]), {"succeeded"})
        self.assertIn("no [[grant]]", self.probe(
            self.endpoint(tenant="copy", auth={"type": "grant"}))[1])

    def test_cloudevents_have_the_headers_of_the_kafka_binding(self):
        self.create_topic()
        self.endpoint(format="cloudevents-binary")
        self.send(1, ordering_key=KEYS[-1], headers={"ce_subject": "stale"})
        self.wait_for("succeeded")
        headers = self.ask("read")[0]["headers"]
        self.assertEqual(
            [headers[name] for name in ("ce_specversion", "ce_type",
                                        "ce_subject", "content-type")],
            ["1.0", "order.paid", KEYS[-1], "application/json"])
        self.assertEqual(headers["ce-subject"],
                         "Bestellung%20f%C3%BCr%205%20%E2%82%AC")


if __name__ == "__main__":
    require_kafka()
    unittest.main(verbosity=2)  # names skipped cases for the summary
