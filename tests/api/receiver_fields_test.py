"""The endpoint fields `success_statuses` and `ca_certificate`."""
import ssl
import subprocess
import tempfile
import unittest
from pathlib import Path

import harness
from harness import TLS_CERT, TLS_KEY, poll_equal, receiver, sql
from node_case import NodeCase

CA = TLS_CERT.read_text()
KEY = TLS_KEY.read_text()


class ReceiverFields(NodeCase):
    # Only `ca_certificate` makes the node trust the receiver.
    settings = ("http.ca_file=",)

    @classmethod
    def setUpClass(cls):
        cls.origin, _ = cls.enterClassContext(receiver({"/302": 302}))
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        super().setUpClass()

    def create(self, path="/", **fields):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "url": self.origin + path, "types": ["*"],
            **fields})["id"]

    def patch(self, endpoint, **fields):
        return self.api.request("PATCH", f"/v1/endpoints/{endpoint}", fields)

    def show(self, endpoint):
        return self.api.call("GET", f"/v1/endpoints/{endpoint}")

    def sample(self, endpoint):
        return self.api.call("POST", f"/v1/endpoints/{endpoint}/test", {})

    def rows(self, query):
        return self.api.call("GET", f"/v1/{query}")["data"]

    def file(self, name, text):
        path = self.folder / name
        path.touch(0o600)
        path.write_text(text, newline="")
        return path

    def run_command(self, *words, code=0):
        done = subprocess.run(
            [harness.BINARY, *words], encoding="utf-8", check=False,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            timeout=harness.TIMEOUT, env=harness.environment(self.db) | {
                "POSTRIDER_URL": f"http://127.0.0.1:{self.api.port}",
                "POSTRIDER_TOKEN_FILE": str(harness.API_KEY)})
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def test_lists_find_successes_by_status_even_after_a_change(self):
        accepting = self.create("/302", ca_certificate=CA, ordering="none",
                                success_statuses="302")
        self.create("/302", ca_certificate=CA)
        self.assertEqual(self.sample(accepting)["outcome"], "succeeded")
        sql(self.db, "select postrider.publish(%s, 'a.b', '{}') "
            "from generate_series(1, 3)", self.tenant)
        tenant = f"tenant={self.tenant}"
        poll_equal(lambda: sorted(row["state"] for row in self.rows(
            f"deliveries?{tenant}")), ["failed"] * 3 + ["succeeded"] * 3)
        for statuses in "302", "409", None:
            self.assertEqual(
                self.patch(accepting, success_statuses=statuses).status, 200)
            for name, state in ("deliveries", "state"), ("attempts", "outcome"):
                for query, count in (
                        ("code=302", 6),
                        (f"code_class=3xx&{tenant}", 6),
                        (f"code=302&endpoint={accepting}", 3),
                        (f"code=302&{state}=succeeded", 3),
                        (f"code_class=2xx&{tenant}", 0),
                        ("error=redirect_refused", 3),
                        (f"error=redirect_refused&{state}=succeeded", 0)):
                    with self.subTest(f"{name}?{query}", statuses=statuses):
                        self.assertEqual(len(self.rows(f"{name}?{query}")),
                                         count)

    def test_no_2xx_can_be_excluded(self):
        problem = self.patch(self.create(), success_statuses="2xx,!202").json()
        self.assertEqual(problem["errors"][0]["code"], "bad_statuses")
        self.assertIn("always counts as success", problem["detail"])

    def test_a_test_request_trusts_the_endpoints_authority(self):
        endpoint = self.create()
        for authority, outcome in (CA, "succeeded"), (None, "failed"):
            self.patch(endpoint, ca_certificate=authority)
            self.assertEqual(self.sample(endpoint)["outcome"], outcome)

    def test_a_private_key_is_refused_and_kept_nowhere(self):
        endpoint = self.create()
        secret = KEY.splitlines()[1]
        for text in KEY, CA + KEY:
            response = self.patch(endpoint, ca_certificate=text)
            self.assertEqual(response.status, 422)
            self.assertIn("private key", response.json()["detail"])
            self.assertNotIn(secret, response.body.decode())
        self.assertIsNone(self.show(endpoint)["ca_certificate"])
        self.assertNotIn(secret, self.api.log.read_text())
        self.assertEqual(sql(
            self.db, "select from postrider.audit_log a "
            "where strpos(a::text, %s) > 0", secret), [])

    def test_the_authority_counts_in_the_size_of_settings(self):
        endpoint = self.create()
        size = "select settings_size from postrider.endpoint where tenant = %s"
        [(before,)] = sql(self.db, size, self.tenant)
        self.patch(endpoint, ca_certificate=CA)
        self.assertEqual(sql(self.db, size, self.tenant), [(before + len(CA),)])

    def test_two_fields_wait_for_older_nodes(self):
        endpoint = self.create(success_statuses="302", ca_certificate=CA)
        sql(self.db, """insert into postrider.node (id, name, migrations)
                        values (gen_random_uuid(), 'old', 160)""")
        self.addCleanup(sql, self.db,
                        "delete from postrider.node where name = 'old'")
        for name, value in ("success_statuses", "303"), ("ca_certificate", CA):
            problem = self.patch(endpoint, **{name: value}).json()
            self.assertEqual(problem["code"], "upgrade_in_progress")
            self.assertIn(name, problem["detail"])
            self.assertEqual(self.patch(endpoint, **{name: None}).status, 200)
        self.assertEqual(self.patch(endpoint, retry_any_error=True).status, 200)

    def test_the_command_line_reads_a_file(self):
        endpoint = self.create()
        update = ("endpoints", "update", endpoint, "--ca-certificate")
        saved = "\ufeffsubject=Zürich\r\n" + CA.replace("\n", "\r\n")
        self.assertNotIn("BEGIN CERTIFICATE", self.run_command(
            *update, self.file("windows.pem", saved),
            "--success-statuses", "2xx, 302"))
        self.assertEqual(self.show(endpoint)["ca_certificate"], CA)
        self.assertEqual(self.show(endpoint)["success_statuses"], "2xx, 302")
        self.assertIn("cannot read", self.run_command(
            *update, self.folder / "missing.pem", code=2))
        binary = self.folder / "root.cer"
        binary.write_bytes(ssl.PEM_cert_to_DER_cert(CA))
        self.assertIn("DER", self.run_command(*update, binary, code=6))
        self.run_command(*update, "none")
        self.assertIsNone(self.show(endpoint)["ca_certificate"])

    def test_an_import_reads_both(self):
        table = self.file(
            "endpoints.csv",
            "tenant,url,types,Success Statuses,CA certificate\n"
            f'{self.tenant},{self.origin}/a,*,302,"{CA}"\n')
        self.run_command("import", "endpoints", table)
        [endpoint] = self.rows(f"endpoints?tenant={self.tenant}")
        self.assertEqual(endpoint["ca_certificate"], CA)
        self.assertEqual(endpoint["success_statuses"], "302")

    def test_a_declared_profile_reads_a_file(self):
        authority = self.file("ca.pem", f"issuer=test\n{CA}\n")
        config = self.file("main.toml", f"""
            [[profile]]
            name = "private"
            ca_certificate_file = "{authority}"
            success_statuses = 302
            [[endpoint]]
            tenant = "{self.tenant}"
            uid = "a"
            url = "{self.origin}/a"
            types = ["*"]
            profile = "private"
            """)
        apply = ("apply", "--config", config,
                 "--set", "guard.allow=127.0.0.1/32",
                 "--set", f"storage.secret_key_file={harness.MASTER_KEY}")
        self.assertNotIn("BEGIN CERTIFICATE", self.run_command(*apply))
        [endpoint] = self.rows(f"endpoints?tenant={self.tenant}")
        self.assertEqual(endpoint["ca_certificate"], CA)
        self.assertEqual(endpoint["success_statuses"], "302")
        self.run_command(*apply)
        self.assertEqual(self.show(endpoint["id"])["version"],
                         endpoint["version"])


if __name__ == "__main__":
    unittest.main()
