"""When `check-config --connect` warns that 0.2.0 read in another order."""
import re
import subprocess
import tempfile
from pathlib import Path

import harness
from runtime_case import table

RELAY = """routing_key text, envelope text, occurred_at timestamp null,
           published_at timestamp null"""
MESSAGES = """message_type text, message_name text, payload text,
              created_at timestamp null, processed_at timestamp null,
              dead_lettered_at timestamp null"""
DEBEZIUM = """type text, aggregateid text, payload text,
              created_at timestamp null, published_at timestamp null"""
SYMFONY = """body text, headers text, queue_name text,
             created_at timestamp null, available_at timestamp null,
             delivered_at timestamp null"""
TEXT_ID = "id varchar(50) primary key"


class OrderWarningCases:
    """For a TestCase that has `kind`, `url` and `execute`."""

    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.file = Path(folder, "postrider.toml")
        self.file.touch(0o600)

    def create(self, *columns):
        self.execute("drop table if exists outbox")
        self.execute(f"create table outbox ({', '.join(columns)})")

    def warning(self, **keys):
        """Also checks that the warning does not count for `--strict`."""
        self.file.write_text(
            table("tenant", id="acme")
            + table("source", name="shop", kind=self.kind, url=self.url,
                    table="outbox", tenant="acme", **keys))
        result = subprocess.run(
            [harness.BINARY, "check-config", self.file, "--connect", "--strict",
             "--embedded", "--set", "api.listen=127.0.0.1:0",
             "--set", "admin.listen=127.0.0.1:0"],
            env=harness.environment(), capture_output=True, text=True,
            timeout=harness.TIMEOUT)
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)
        self.assertRegex(result.stdout, "ok +source shop +outbox is usable")
        return "".join(re.findall("warning +source shop +(.*)", result.stdout))

    def test_a_serial_id_is_reported_until_an_order_is_chosen(self):
        self.create("id serial primary key", RELAY)
        self.assertRegex(
            self.warning(preset="relay"),
            r'serial column id.*columns.order = \["occurred_at", "id"\].*'
            r'\["id"\]')
        for order in ["occurred_at", "id"], ["id"]:
            self.assertEqual(
                self.warning(preset="relay", columns={"order": order}), "")

    def test_another_serial_column_is_reported_with_the_table_s_names(self):
        self.create(TEXT_ID, "seq serial", MESSAGES)
        self.assertRegex(self.warning(preset="messages"),
                         r'\["created_at", "id"\].*\["seq"\]')

    def test_the_default_preset_is_affected_only_with_a_time_column(self):
        self.create("id serial primary key", DEBEZIUM)
        self.assertEqual(self.warning(), "")
        self.assertIn('["created_at", "id"]',
                      self.warning(columns={"occurred_at": "created_at"}))

    def test_a_table_without_a_serial_column_is_not_affected(self):
        self.create(TEXT_ID, RELAY)
        self.assertEqual(self.warning(preset="relay"), "")

    def test_a_later_preset_is_not_affected(self):
        self.create("id serial primary key", SYMFONY)
        self.assertEqual(self.warning(preset="symfony-messenger",
                                      where={"queue_name": "events"}), "")
