"""A dump taken under load is restored as docs/backup.md describes."""
import base64
import os
import subprocess
import unittest

from psycopg2.extensions import make_dsn

from backup_case import LOAD, ROLES, ServerBackupCase, as_administrator
from fixtures import cluster
from harness import BINARY, TIMEOUT, environment, sql
from procedures import commands, shell


class Dump(ServerBackupCase):
    def test_a_dump_is_restored_into_a_new_cluster(self):
        self.fail_after(lambda admin: shell(
            *commands("backup.md", "Backup"), self.folder, **admin))
        server = self.enterContext(cluster())
        shell(ROLES + LOAD, self.folder, **as_administrator(server))
        sql(server, "create database spare template app")
        self.check_restored(server)
        self.check_master_key_is_required(make_dsn(server, dbname="spare"))

    def check_master_key_is_required(self, db):
        key = self.folder / "secret.key"
        sent = len(self.receiver.requests)
        key.write_bytes(base64.b64encode(os.urandom(32)))
        for cause in "cannot decrypt|missing: add it", "cannot read .*key":
            for command in ["serve"], ["secrets", "status"]:
                result = subprocess.run(
                    [BINARY, *command, "--config", self.config],
                    env=environment(db) | {"SHOP_URL": self.shop},
                    stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                    encoding="utf-8", timeout=TIMEOUT)
                self.assertNotEqual(result.returncode, 0, result.stdout)
                self.assertRegex(result.stdout, cause)
            key.unlink(missing_ok=True)
        self.assertEqual(len(self.receiver.requests), sent)


if __name__ == "__main__":
    unittest.main()
