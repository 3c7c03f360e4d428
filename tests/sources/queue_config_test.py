"""What check-config says about queue sources."""
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

import harness
from runtime_case import table

KAFKA = {"name": "bus", "kind": "kafka", "url": "kafka://127.0.0.1/orders",
         "tenant": "acme", "type": "header:type"}
AMQP = {"kind": "rabbitmq", "url": "amqp://me:hunter2@127.0.0.1"}


def check(text):
    secrets = dict.fromkeys(re.findall(r'_env = "(\w+)"', text), "hunter2")
    with tempfile.NamedTemporaryFile("w", suffix=".toml") as file:
        file.write(text)
        file.flush()
        return subprocess.run(
            [harness.BINARY, "check-config", "--embedded", file.name],
            env=harness.environment() | secrets, capture_output=True, text=True,
            timeout=harness.TIMEOUT, check=False)


class QueueConfig(unittest.TestCase):
    def test_errors_name_the_key(self):
        for keys, error in [
                ({"id": "order-id"}, "id: cannot be a constant"),
                ({"id": ["header:id", "none"]}, "id: cannot be a constant"),
                ({"type": None}, "type: is missing"),
                ({"type": "headers:type"},
                 "type: has the unknown prefix `headers:`"),
                ({"ordering_key": ["header:k", "body:/id"]},
                 "ordering_key: has the unknown prefix `body:`"),
                ({"content_type": "json"},
                 "content_type: must be a media type"),
                ({"headers": ["X-*"]}, "headers: takes whole names"),
                ({"tenant": "json:tenant"}, "tenant: must have a JSON pointer"),
                ({"type": "property:routing_key"},
                 "type: names an unknown property"),
                ({"payload": "data"}, "payload: must be one JSON pointer"),
                ({"prefetch": -1}, "prefetch: must be a number"),
                ({"max_parked": "500MB"}, 'write "500MiB"'),
                ({"max_parked": 100}, "max_parked: must be 0 or a size"),
                ({"unwrap": "sns"}, "unwrap: is an unknown field"),
                ({"table": "outbox"}, "table: is an unknown field"),
                ({"url": "kafka://127.0.0.1"}, "url: must end in a topic"),
                ({"url": AMQP["url"]}, "url: must be kafka"),
                ({"sasl_mechanism": "MD5"}, "sasl_mechanism: must be PLAIN"),
                ({"client_certificate": {"key": "hunter2"}}, "must be in PEM"),
                (AMQP, "queue: is missing"),
                (AMQP | {"auth": {"username": "me"}},
                 "auth: cannot be combined"),
                ({"kind": "sqs", "url": "sqs://127.0.0.1/1/q"},
                 "region: is required")]:
            with self.subTest(keys):
                done = check(table("source", **KAFKA | keys))
                self.assertEqual(done.returncode, 3)
                self.assertIn(error, done.stderr)
                self.assertNotIn("hunter2", done.stderr)

    def test_a_constant_can_have_a_colon(self):
        done = check(table("source", **KAFKA | {"type": "constant:order:paid"}))
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_keys_are_not_blamed_for_a_wrong_kind(self):
        done = check(table("source", **KAFKA | {"kind": "amqp", "queue": "q"}))
        self.assertIn("kind: ", done.stderr)
        self.assertNotIn("unknown field", done.stderr)

    def test_two_sources_need_two_groups(self):
        both = table("source", **KAFKA) + table("source",
                                                **KAFKA | {"name": "b"})
        self.assertEqual(check(both).returncode, 0)
        self.assertIn("also reads orders",
                      check(both + 'group = "postrider-bus"').stderr)

    def test_examples_in_the_manual_are_valid(self):
        manual = Path(__file__).resolve().parents[2] / "docs/queues.md"
        examples = re.findall(r"```toml\n(.*?)```", manual.read_text(), re.S)
        self.assertTrue(examples)
        for text in examples:
            done = check(text)
            self.assertEqual(done.returncode, 0, done.stderr)


if __name__ == "__main__":
    unittest.main()
