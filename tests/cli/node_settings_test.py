"""Commands work for a user who cannot read the secrets of a node's config."""
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import API_KEY, BINARY, environment, migrated_database, node


class UnreadableSecrets(unittest.TestCase):
    def test_only_the_secrets_that_a_command_uses_are_required(self):
        db = self.enterContext(migrated_database())
        api, admin = self.enterContext(node(db))
        api.call("PUT", "/v1/tenants/acme", {})
        config = Path(self.enterContext(tempfile.TemporaryDirectory()), "toml")
        config.write_text(f"""
            api.listen = "127.0.0.1:{api.port}"
            admin.listen = "127.0.0.1:{admin.port}"
            api.key_file = "{config}.api_key"
            storage.url_file = "{config}.database_url"
            storage.secret_key_file = "{config}.secret_key"
            """)

        def run(*arguments):
            done = subprocess.run(
                [BINARY, *arguments, "--config", config], env=environment(),
                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
            return done.returncode, done.stdout

        self.assertEqual(run("health", "--quiet"), (0, ""))
        code, output = run("tenants", "list", "--token-file", API_KEY)
        self.assertEqual((code, "acme" in output), (0, True), output)
        code, output = run("tenants", "list")
        self.assertEqual((code, output.count("cannot read")), (3, 1), output)
        self.assertIn("api.key_file", output)
        code, output = run("doctor")
        self.assertRegex(output, "FAIL +configuration .*cannot read")
        self.assertNotIn("\\x0a", output)


if __name__ == "__main__":
    unittest.main()
