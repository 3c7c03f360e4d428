"""`[[source]]` as check-config sees it."""
import subprocess
import unittest

import harness
from harness import sql
from runtime_case import SourceCase, table

URL = "postgresql://app:hunter2@db.example/app"


class Config(SourceCase):
    def check(self, text, *options):
        file = self.folder / "postrider.toml"
        file.write_text(text)
        file.chmod(0o600)
        done = subprocess.run(
            [harness.BINARY, "check-config", str(file), *options,
             "--set", f"storage.secret_key_file={harness.MASTER_KEY}",
             "--set", "api.listen=127.0.0.1:0",
             "--set", "admin.listen=127.0.0.1:0"],
            env=harness.environment(self.db)
            | {"CREDENTIALS_DIRECTORY": str(self.folder)},
            capture_output=True, text=True, timeout=harness.TIMEOUT,
            check=False)
        self.assertNotIn("hunter2", done.stdout + done.stderr)
        return done.returncode, done.stdout + done.stderr

    def test_accepts_a_debezium_table_with_a_credential_in_an_include(self):
        (self.folder / "shop-db").write_text(URL + "\r\n")
        (self.folder / "shop.toml").write_text(table(
            "source", name="shop", kind="postgresql-outbox",
            url_file="credential:shop-db", table="outbox", mode="mark",
            poll="200ms", columns={
                "id": "id", "type": "type", "tenant": "aggregatetype",
                "ordering_key": "aggregateid", "payload": "payload"}))
        code, output = self.check('include = ["shop.toml"]', "--effective")
        self.assertEqual(code, 0, output)
        self.assertIn("shop-db is world-readable", output)

    def test_errors_name_the_place_and_the_fix(self):
        for keys, expected in (
                ({"kind": "postgres-outbox"}, "postrider.toml:3:1: error: "
                 "source.kind: must be one of postgresql-outbox, mysql-outbox, "
                 "postgresql-replication, rabbitmq, kafka, sqs "
                 "(did you mean postgresql-outbox?)"),
                ({"kind": None}, "source.kind: is missing"),
                ({"name": "a:b"}, "source.name: must be 1 to 48"),
                ({"stict": True}, "unknown field (did you mean strict?)"),
                ({"strict": "yes"}, "true or false"),
                ({"preset": "relai"}, "did you mean relay?"),
                ({"columns": {"paylod": "a"}}, "did you mean payload?"),
                ({"columns": {"id": ""}}, "columns.id: must name a column"),
                ({"columns": {"order": []}}, "must name 1 to 4 columns"),
                ({"columns": {"published_at": ""}}, 'unless mode = "delete"'),
                ({"columns": None, "tenant": None}, "tenant: is missing"),
                ({"mode": "keep"}, "only for postgresql-replication"),
                ({"slot": "a"}, "only for postgresql-replication"),
                ({"kind": "postgresql-replication", "slot": "A"}, "a-z 0-9 _"),
                ({"kind": "mysql-outbox"}, "must start with mysql://"),
                ({"url": None}, "source.url: is missing"),
                ({"url_file": "x"}, "set only one of url"),
                ({"url": None, "uri": URL}, "did you mean url?"),
                ({"poll": 200}, 'such as "200ms"'),
                ({"table": "a.b.c"}, "SCHEMA.NAME")):
            with self.subTest(keys):
                code, output = self.check(self.source(**{"url": URL} | keys))
                self.assertEqual(code, 3)
                self.assertIn(expected, output)

    def test_rejects_sources_that_would_collide(self):
        stream = {"kind": "postgresql-replication", "slot": "s"}
        for text, expected in (
                (self.source() * 2, "shop is declared twice"),
                (self.source() + self.source(name="b"), "also reads outbox"),
                (self.source(**stream) + self.source(name="b", **stream),
                 "also the slot of source shop"),
                (self.source() * 33, "limit of 32 sources"),
                (f'[source]\nurl = "{URL}"', "in double brackets"),
                (f'[[source]]\nurl = "{URL}', "postrider.toml:2:")):
            with self.subTest(expected):
                code, output = self.check(text)
                self.assertEqual(code, 3)
                self.assertIn(expected, output)

    def test_connect_names_a_wrong_column_and_an_unknown_tenant(self):
        code, output = self.check(self.source(columns={"type": "topic"}),
                                  "--connect")
        self.assertEqual(code, 3)
        self.assertRegex(output, "error +source shop .*topic")
        self.assertRegex(output, "error +source shop +tenant acme does not")
        declared = table("tenant", id="acme") + self.source()
        code, output = self.check(declared, "--connect")
        self.assertEqual(code, 0, output)
        self.assertRegex(output, "ok +source shop")
        sql(self.db, "insert into postrider.tenant (id) values ('acme')")
        self.assertEqual(self.check(self.source(), "--connect")[0], 0)


if __name__ == "__main__":
    unittest.main()
