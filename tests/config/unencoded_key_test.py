"""A key or password with an unencoded / in a URL.

Part of it looks like a host name, so the command runs without a network.
"""
import subprocess
import sys
import tempfile
import unittest

from harness import (API_KEY, BINARY, MASTER_KEY, TIMEOUT, environment,
                     migrated_database, node)

OFFLINE = ["unshare", "--net"]
ALLOW = 'guard.allow = ["127.0.0.1/32"]\n'
ENDPOINT = '[[endpoint]]\ntenant = "a"\nuid = "a"\ntypes = ["*"]\n'
SOURCE = '[[source]]\nname = "a"\nkind = "sqs"\ntenant = "a"\ntype = "a"\n'
GRANT = '[[grant]]\ntenant = "a"\ncredentials_file = "/keys"\n'


class UnencodedKey(unittest.TestCase):
    def check(self, table, url, is_valid):
        with tempfile.NamedTemporaryFile("w", suffix=".toml") as file:
            print(f'{table}url = "{url}"', file=file, flush=True)
            done = subprocess.run(
                [*OFFLINE, BINARY, "check-config", file.name,
                 "--set", f"storage.secret_key_file={MASTER_KEY}",
                 "--set", f"api.key_file={API_KEY}"],
                env=environment("dbname=unused"), capture_output=True,
                text=True, timeout=TIMEOUT)
        output = done.stdout + done.stderr
        self.assertEqual(done.returncode == 0, is_valid, output)
        self.assertNotIn("hunter", output)
        return output

    def test_a_broker_url_is_refused(self):
        for table in ENDPOINT, SOURCE, GRANT:
            for login in "hunter/2", "id:hunter/2", "hunter:2/x", "a:@hunter/":
                with self.subTest(table=table, login=login):
                    self.assertIn("percent-encoded", self.check(
                        table, f"sqs://{login}@127.0.0.1/1/q", False))

    def test_an_http_url_is_valid_only_where_internal_hosts_are(self):
        for login in "hunter/2", "hunter/2:", "hunter:2024/x":
            with self.subTest(login=login):
                url = f"https://{login}@127.0.0.1/in"
                self.assertIn("%2F", self.check(ENDPOINT, url, False))
                # A warning would change the exit code with --strict.
                self.assertNotIn("%2F", self.check(ALLOW + ENDPOINT, url, True))

    def test_the_api_warns_only_if_the_host_may_be_a_key(self):
        # Without an event, no name is looked up.
        with migrated_database() as db, node(db) as (api, _):
            api.call("PUT", "/v1/tenants/a", {})
            warned = [rest for rest in (
                "hunter/2@127.0.0.1/", "a.example/b@c.example", "localhost/a@b",
                "127.0.0.1/@a", "shop/in?to=a@b.example", "shop/a%40b",
                "hunter%2F2@127.0.0.1/") if "warnings" in api.call(
                    "POST", "/v1/endpoints",
                    {"tenant": "a", "types": ["*"], "url": "https://" + rest})]
        self.assertEqual(warned, ["hunter/2@127.0.0.1/"])


if __name__ == "__main__":
    if subprocess.run([*OFFLINE, "true"], capture_output=True).returncode:
        print("needs network namespaces")
        sys.exit(77)
    unittest.main()
