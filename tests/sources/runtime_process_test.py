"""`postrider process` with a source."""
import json
import subprocess
import unittest

import harness
from harness import sql
from runtime_case import OUTBOX, SourceCase, table
from source_server import SourceServer


class Process(SourceCase):
    def process(self, **keys):
        file = self.folder / "process.toml"
        file.write_text(table("tenant", id="acme") + self.endpoint("order.*")
                        + self.source(**keys))
        return subprocess.run(
            [harness.BINARY, "process", "--json", "--config", str(file),
             "--set", "guard.allow=127.0.0.1/32",
             "--set", f"http.ca_file={harness.TLS_CERT}",
             "--set", f"storage.secret_key_file={harness.MASTER_KEY}"],
            env=harness.environment(self.db), capture_output=True, text=True,
            timeout=harness.TIMEOUT, check=False)

    def test_one_run_relays_and_delivers_the_waiting_rows(self):
        self.insert(*({"id": f"u{n}", "type": "unwanted"} for n in range(2500)))
        self.insert_numbered(1, 5)
        done = self.process()
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(json.loads(done.stdout)["succeeded"], 5)
        self.assertEqual(self.pending(), [])
        self.assertEqual(sql(self.db, "select owner from postrider.source"),
                         [(None,)])

    def test_a_run_waits_for_the_lease_of_a_killed_owner(self):
        self.insert_numbered(1, 1)
        sql(self.db, """insert into postrider.source (
            name, kind, owner, owner_name, expires_at, state)
            values ('shop', 'postgresql-outbox', gen_random_uuid(), 'killed',
                    now() + interval '3 s', 'running')""")
        self.assertEqual(json.loads(self.process().stdout)["succeeded"], 1)

    def test_a_run_waits_until_the_server_has_read_its_wal(self):
        self.app = self.stack.enter_context(SourceServer()).url
        sql(self.app, f"{OUTBOX}; create publication postrider_shop "
            "for table outbox")
        sql(self.app, "select pg_create_logical_replication_slot("
            "'postrider_shop', 'pgoutput')")
        sql(self.app, "create table noise (n int); "
            "insert into noise select generate_series(1, 1000000)")
        self.insert_numbered(1, 1)
        done = self.process(kind="postgresql-replication")
        self.assertEqual(json.loads(done.stdout)["succeeded"], 1)

    def test_a_failing_source_fails_the_run(self):
        sql(self.app, "drop table outbox")
        done = self.process()
        self.assertEqual(done.returncode, 1)
        self.assertIn("outbox", done.stderr)


if __name__ == "__main__":
    unittest.main()
