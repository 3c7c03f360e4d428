"""Column types, grants and connection options of the MariaDB table reader."""
import hashlib
import ssl
import subprocess
import tempfile
import unittest
import uuid
from contextlib import closing
from pathlib import Path

from harness import TLS_CERT
from mariadb import MariaDB
from outbox_probe import OutboxError, OutboxTest

ID = "0190a1b2-c3d4-7e5f-8a6b-7c8d9e0f1a2b"


class Schema(OutboxTest):
    @classmethod
    def setUpClass(cls):
        cls.server = cls.enterClassContext(MariaDB())
        cls.sql = cls.server.sql
        cls.source = {"kind": "mysql", "table": "t", "mode": "delete",
                      "url": cls.server.url,
                      "columns": {"id": "id", "payload": "body"}}

    def create(self, columns):
        self.sql("drop table if exists t")
        self.sql(f"create table t ({columns})")

    def counter(self, name):
        return int(self.sql("show global status like %s", name)[0][1])

    def test_id_types(self):
        for type, first, second, expected in (
                ("uuid", ID, "f" * 8 + ID[8:], ID),
                ("binary(16)", uuid.UUID(ID).bytes, b"\xff" * 16, ID),
                ("varbinary(8)", b"\0'\xff", b"\1", "0027ff"),
                ("bigint unsigned", 2**63, 2**63 + 1, str(2**63)),
                ("char(9) charset latin1", "é", "z", "é")):
            with self.subTest(type):
                self.create(f"id {type} primary key, body text")
                self.sql("insert into t (id) values (%s), (%s)", first, second)
                reader = self.open()
                self.assertEqual(reader.take_ids(1), [expected])
                self.assertEqual(len(self.sql("select id from t")), 1)
                self.assertIsNone(reader.call("find", id=expected))

    def test_payload_types(self):
        for type, value, expected in (
                ("json", '{"a":  "😀"}', '{"a":  "😀"}'.encode()),
                ("longblob", bytes(range(256)), bytes(range(256))),
                ("text charset latin1", "é", "é".encode())):
            with self.subTest(type):
                self.create(f"id int primary key, body {type}")
                self.sql("insert into t values (1, %s)", value)
                self.assertEqual(self.open().read()[0]["payload"], expected)

    def test_an_oversized_payload_is_not_transferred(self):
        self.create("id int primary key, body longblob")
        self.sql("insert into t values (1, repeat('x', 8000000))")
        before = self.counter("Bytes_sent")
        self.assertRegex(self.open().read()[0]["problem"], "8000000 bytes")
        self.assertLess(self.counter("Bytes_sent") - before, 100000)

    def test_zero_dates_and_invalid_text(self):
        self.create("id int primary key, body text, name blob, at datetime, "
                    "done timestamp null")
        self.sql("set statement sql_mode = '' for insert into t values "
                 "(1, '', x'ff', 0, null), (2, '', 'ok', '2020-01-00', null)")
        rows = self.open(mode="mark", columns={
            "type": "NAME", "occurred_at": "at", "published_at": "done"
        }).take(2)
        self.assertEqual(
            [(row["occurred_at"], row["problem"]) for row in rows],
            [(None, "column `name` is not UTF-8 text"), (None, "")])

    def test_quotes_identifiers(self):
        self.sql("create database `My Db`")
        self.sql("create table `My Db`.`Out``box` (`key` int primary key, "
                 "`the body` text, `order` int, `when` datetime)")
        self.sql("insert into `My Db`.`Out``box` (`key`, `order`) "
                 "values (1, 2), (2, 1)")
        for mode, expected in ("mark", "2"), ("delete", "1"):
            reader = self.open(table="My Db.Out`box", mode=mode, columns={
                "id": "key", "payload": "the body", "order": ["order"],
                "published_at": "when"})
            self.assertEqual(reader.take_ids(1), [expected])

    def test_an_auto_increment_column_gives_insertion_order(self):
        self.create("id char(1) primary key, body text, "
                    "n bigint auto_increment unique invisible")
        self.sql("insert into t (id) values ('b'), ('c'), ('a')")
        self.assertEqual(self.open().ids(), ["b", "c", "a"])

    def test_the_partition_key_may_come_first(self):
        for index in "", ", index (id)":
            self.create(
                f"id int, body text, day int, primary key (day, id){index}")
            self.sql("alter table t partition by hash (day) partitions 2")
            self.sql("insert into t values (1, '', 2), (2, '', 1)")
            self.assertEqual(self.open().take_ids(2), ["1", "2"])
            self.assertEqual(self.sql("select 1 from t"), [])

    def test_sees_a_lock_that_was_taken_through_another_index(self):
        self.create("n int primary key, id int not null unique, "
                    "body text not null")
        self.sql("insert into t values (1, 1, ''), (2, 2, '')")
        with closing(self.server.connect()) as other:
            other.cursor().execute("begin")
            other.cursor().execute("select * from t where n = 1 for update")
            with self.assertRaisesRegex(OutboxError, "connection lost"):
                self.open().read(interrupt_after_ms=300)

    def test_a_mark_that_a_trigger_undoes_is_an_error(self):
        self.create("id int primary key, body text, done datetime")
        self.sql("insert into t (id) values (1)")
        self.sql("create trigger undo_mark before update on t for each row "
                 "set new.done = null")
        reader = self.open(mode="mark", columns={"published_at": "done"})
        with self.assertRaisesRegex(OutboxError, "had no effect.*triggers"):
            reader.take(1)

    def test_a_backlog_without_an_index_is_scanned_once(self):
        self.create("id varchar(50) primary key, body json, at datetime(6), "
                    "done datetime(6)")
        self.sql("insert into t select md5(seq), '{}', from_unixtime(seq), "
                 "null from seq_1_to_20000")
        before = self.counter("Rows_read")
        self.open(mode="mark", columns={
            "order": ["at"], "published_at": "done"}).call("drain", count=20000)
        self.assertLess(self.counter("Rows_read") - before, 6 * 20000)
        self.assertEqual(self.sql("select count(done) from t"), [(20000,)])

    def test_the_grants_that_the_check_names_are_enough(self):
        self.create("id int primary key, body text, done datetime")
        self.sql("insert into t (id) values (1), (2)")
        self.sql("create user relay identified by 'p@ss/:%'")
        self.sql("create table other (id int)")
        self.sql("grant select on other to relay")
        url = self.server.url_of("app", "relay:p%40ss%2F%3A%25")
        settings = {"url": url.replace("mysql:", "mariadb:"),
                    "columns": {"published_at": "done"}}
        for mode, grant in (("mark", "SELECT"), ("mark", "UPDATE"),
                            ("delete", "DELETE")):
            problem = self.assert_problem(f"run: GRANT {grant} ", mode=mode,
                                          **settings)
            self.sql(problem.split("run: ")[1])
        self.assertEqual(self.open(mode="mark", **settings).take_ids(1), ["1"])
        self.assertEqual(self.open(**settings).take_ids(1), ["2"])

    def test_urls(self):
        self.create("id int primary key, body text")
        url = self.server.url
        for good in (f"mysql://root@/app?socket={self.server.socket}",
                     url.replace("127.0.0.1", "localhost"),
                     f"{url}?serverVersion=10.11&ssl-mode=disabled"):
            self.assertEqual(self.problems(url=good), [])
        for bad, expected in (
                ("postgresql://127.0.0.1/app", "must start with mysql://"),
                ("mysql://127.0.0.1:99999/app", "the port must be"),
                (f"{url}?sslmode=require", "the parameters are"),
                (f"{url}?ssl-mode=VERIFY", "ssl-mode must be"),
                (f"{url}?ssl-mode=VERIFY_CA", "needs ssl-ca"),
                (f"{url}?ssl-mode=REQUIRED", "does not offer TLS"),
                (f"{url}?ssl-fp={40 * 'a'}", "cannot connect.*SSL"),
                (f"{url}?ssl-fp=ab", "40 hexadecimal digits"),
                (f"{url}?ssl-mode=VERIFY_IDENTITY", "cannot connect.*SSL"),
                (self.server.url_of(""), "name the database"),
                (self.server.url_of("nope"), "Unknown database 'nope'")):
            self.assert_problem(expected, url=bad)

    def test_verify_ca_sends_no_login_to_a_server_without_tls(self):
        # The server would respond to this login with "Access denied".
        url = self.server.url_of("app", "nobody:x")
        self.assert_problem("SSL is required",
                            url=f"{url}?ssl-mode=VERIFY_CA&ssl-ca={TLS_CERT}")

    def test_tls_verifies_the_issuer_and_the_host(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        cert, key = folder / "cert.pem", folder / "key.pem"
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes",
             "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1",
             "-out", cert, "-keyout", key], check=True, capture_output=True)
        for path in folder, cert, key:
            path.chmod(0o755)
        with MariaDB(f"--ssl-cert={cert}", f"--ssl-key={key}") as server:
            server.sql("create table t (id int primary key, body text)")
            server.sql("grant all on app.* to relay identified by 'x' "
                       "require ssl")
            url = server.url_of("app", "relay:x")
            self.assertEqual(self.problems(url=url), [])
            self.assertEqual(self.problems(url=f"{url}?ssl-ca={cert}"), [])
            pin = hashlib.sha1(ssl.PEM_cert_to_DER_cert(cert.read_text()))
            for query in "ssl-mode=required", f"ssl-fp={pin.hexdigest()}":
                self.assertEqual(self.problems(url=f"{url}?{query}"), [])
            self.assert_problem("(?i)fingerprint",
                                url=f"{url}?ssl-fp={40 * 'a'}")
            self.assert_problem("Access denied", url=f"{url}?ssl-mode=DISABLED")
            self.assert_problem("TLS", url=f"{url}?ssl-ca={TLS_CERT}")
            self.assert_problem("TLS", url=f"{url}?ssl-mode=VERIFY_IDENTITY")
            self.assert_problem("TLS", url=f"{url}?ssl-ca={cert}".replace(
                "127.0.0.1", "localhost"))
            query = "?ssl-mode=VERIFY_CA&ssl-ca="
            by_name = url.replace("127.0.0.1", "localhost")
            self.assertEqual(self.problems(url=f"{by_name}{query}{cert}"), [])
            self.assert_problem("TLS.*self.signed", url=(
                f"{server.url_of('app', 'nobody:x')}{query}{TLS_CERT}"))


if __name__ == "__main__":
    unittest.main()
