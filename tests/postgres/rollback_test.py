"""Release 0.1.0 does not start while there are packs, which it cannot read."""
import os
import subprocess
import unittest

import psycopg

from fixtures import ROOT, installed, value
from harness import (API_KEY, MASTER_KEY, TIMEOUT, environment, node, serving,
                     sql)
from procedures import commands, shell

PACK = """
    insert into postrider.success (block, endpoint, partition, deliveries,
                                   events, durations_ms, started_ms_ago)
    values (0, 1, 0, '{1}', array[postrider.uuid_at(now())], '{5}', '{5}')"""
REFUSAL = "0.1.0 cannot run on this database: it has packed successes.*unpack"


class Rollback(unittest.TestCase):
    def setUp(self):
        self.db = self.enterContext(installed())

    def unpack(self):
        script, = commands("upgrading.md", "Rolling back")
        shell(script, ROOT, DATABASE_URL=self.db)

    def startup_error(self):
        """Of the last statement that 0.1.0 sends before it starts working."""
        with psycopg.connect(self.db) as connection:
            result = connection.pgconn.exec_params(
                b"select postrider.make_partitions($1::int)", [b"7"])
            return result.error_message.decode().partition("\n")[0]

    def test_its_startup_statement_fails_only_while_packs_exist(self):
        self.assertEqual(self.startup_error(), "")
        sql(self.db, PACK)
        self.assertRegex(self.startup_error(), REFUSAL)
        self.unpack()
        self.assertEqual(self.startup_error(), "")

    def test_later_releases_and_operators_are_not_refused(self):
        sql(self.db, PACK)
        self.assertGreater(
            value(self.db, "select postrider.make_partitions(%s)", 9), 0)
        with node(self.db) as (api, _):
            api.call("GET", "/v1/tenants/acme")


class ReleasedBinary(Rollback):
    def test_the_binary_exits_until_the_packs_are_gone(self):
        subprocess.check_call([ROOT / "tests/compatibility/build-release",
                               "0.1.0"])
        command = [ROOT / "build/tools/postrider-0.1.0", "serve"]
        for setting in ("api.listen=127.0.0.1:0", "admin.listen=127.0.0.1:0",
                        f"api.key_file={API_KEY}",
                        f"storage.secret_key_file={MASTER_KEY}"):
            command += ["--set", setting]
        sql(self.db, PACK)
        for options in [], ["--role", "api"], ["--migrate"]:
            result = subprocess.run(
                command + options, env=environment(self.db), encoding="utf-8",
                capture_output=True, timeout=TIMEOUT)
            self.assertGreater(result.returncode, 0, result)
            self.assertRegex(result.stdout + result.stderr, REFUSAL)
        self.unpack()
        with serving(command, environment(self.db)) as (api, _):
            api.call("GET", "/v1/tenants/acme")


if __name__ == "__main__":
    unittest.main(defaultTest="ReleasedBinary"
                  if os.environ.get("POSTRIDER_LONG") else "Rollback")
