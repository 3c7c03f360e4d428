"""Node.js's fetch sees a response that is sent before the body is read."""
import subprocess
import unittest

from harness import (TIMEOUT, TLS_CERT, TLS_KEY, environment,
                     migrated_database, node)

FETCH = """
const bytes = Buffer.alloc(4 << 20);
for (const body of [bytes, new Blob([bytes]).stream(), bytes]) {
  const options = {method: 'POST', body, duplex: 'half'};
  const response = await fetch(process.argv[1], options);
  console.log((await response.json()).status);
}
process.exit();
"""


class EarlyResponse(unittest.TestCase):
    def check(self, scheme, *settings):
        db = self.enterContext(migrated_database())
        api, _ = self.enterContext(node(
            db, "node.role=api", "api.max_buffered_bytes=16MiB",
            "api.body_timeout=5m", *settings))
        output = subprocess.check_output(
            ["node", "--no-warnings", "--input-type=module", "-e", FETCH,
             f"{scheme}://127.0.0.1:{api.port}/v1/events"],
            env=environment() | {"NODE_EXTRA_CA_CERTS": str(TLS_CERT)},
            timeout=TIMEOUT)
        self.assertEqual(output.split(), [b"401"] * 3)

    def test_fetch_sees_the_401(self):
        self.check("http")

    def test_fetch_sees_the_401_over_tls(self):
        self.check("https", f"api.tls_certificate_file={TLS_CERT}",
                   f"api.tls_key_file={TLS_KEY}")


if __name__ == "__main__":
    unittest.main()
