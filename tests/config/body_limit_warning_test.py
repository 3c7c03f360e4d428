"""The warning that api.max_body no longer limits webhook sources."""
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

import harness

WARNING = "api.max_body: no longer limits webhook sources"


class BodyLimitWarning(unittest.TestCase):
    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        self.file = Path(folder, "postrider.toml")

    def check(self, text, *options, code=0, **variables):
        self.file.write_text(text)
        result = subprocess.run(
            [harness.BINARY, "check-config", self.file, "--embedded", *options],
            env=harness.environment() | variables, capture_output=True,
            text=True, timeout=harness.TIMEOUT)
        self.assertEqual(result.returncode, code, result.stderr)
        return result.stderr

    def test_it_names_the_place_and_the_remedy(self):
        self.assertRegex(
            self.check("api.max_body = '64KiB'"),
            rf"postrider.toml:1:\d+: warning: {WARNING}.*"
            "incoming.max_body to 64KiB")

    def test_every_way_to_set_the_limit_counts(self):
        for output in (self.check("api.max_body = '256KiB'"),
                       self.check("", "--set", "api.max_body=24MiB"),
                       self.check("", POSTRIDER_API__MAX_BODY="1MiB")):
            self.assertIn(WARNING, output)

    def test_strict_fails_only_for_other_warnings(self):
        text = "api.max_body = '64KiB'\n"
        self.assertIn(WARNING, self.check(text, "--strict"))
        self.check(text + "shutdown.timeout = '1s'", "--strict", code=8)

    def test_unaffected_files_get_none(self):
        for text in ("", "api.max_body = '25MiB'",
                     "api.max_body = '64KiB'\nincoming.max_body = '64KiB'",
                     "api.max_body = '64KiB'\nincoming.max_body = '0B'"):
            with self.subTest(text):
                self.assertNotIn("warning", self.check(text))

    def test_a_node_logs_it_at_startup_and_on_reload(self):
        def write(text):
            self.file.write_text(f"""{text}
                api.listen = '127.0.0.1:0'
                api.key_file = '{harness.API_KEY}'
                admin.listen = '127.0.0.1:0'
                storage.secret_key_file = '{harness.MASTER_KEY}'""")

        write("api.max_body = '64KiB'")
        db = self.enterContext(harness.migrated_database())
        api, _ = self.enterContext(harness.serving(
            [harness.BINARY, "serve", "--config", self.file],
            harness.environment(db)))
        self.assertEqual(api.log.read_text().count(WARNING), 1)
        write("api.max_body = '32KiB'")
        api.process.send_signal(signal.SIGHUP)
        harness.poll(
            lambda: "incoming.max_body to 32KiB" in api.log.read_text())
        write("api.max_body = '32KiB'\nincoming.max_body = '32KiB'")
        self.assertNotIn(WARNING, str(api.call("POST", "/v1/config/reload")))
        self.assertEqual(api.log.read_text().count(WARNING), 2)


if __name__ == "__main__":
    unittest.main()
