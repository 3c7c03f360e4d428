"""Configuration files and variables as people write them."""
import base64
import subprocess
import tempfile
import unittest
from pathlib import Path

import harness


class InputForms(unittest.TestCase):
    def setUp(self):
        # Brackets in a directory name must not act as an include pattern.
        self.folder = Path(
            self.enterContext(tempfile.TemporaryDirectory("[prod]")))
        self.file = self.folder / "main.toml"
        self.file.touch()

    def run_with(self, command, code=0, **variables):
        result = subprocess.run(
            [harness.BINARY, *command.split(), "--config", self.file],
            env=harness.environment() | {
                f"POSTRIDER_{name}": text for name, text in variables.items()},
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
            errors="replace", timeout=harness.TIMEOUT)
        self.assertEqual(result.returncode, code, result.stdout)
        return result.stdout

    def test_files_and_includes_in_any_encoding(self):
        for encoding in "utf-8", "utf-8-sig", "utf-16", "utf-16-be", "utf-32":
            self.file.write_text(
                'include = ["*.inc"]\r\nlog.level = "WARN" \r\n', encoding)
            (self.folder / "a.inc").write_text(
                'delivery.retry_after_max = "1h30m"', encoding)
            shown = self.run_with("config show")
            self.assertIn('level = "warn"', shown)
            self.assertIn('retry_after_max = "90m"', shown)

    def test_variables_from_an_environment_file(self):
        shown = self.run_with(
            "config show", NODE__THREADS="3\r", LOG__LEVEL='"Debug"',
            API__KEY_FILE=f"{harness.API_KEY}\r", API__MAX_BODY="2 mib",
            HEALTH__COOLDOWNS='["5s", "1m"]', GUARD__PORTS="25, 26,",
            RETENTION__AUDIT_LOG="0d")
        for line in ('threads = 3', 'level = "debug"', 'max_body = "2MiB"',
                     'cooldowns = ["5s", "1m"]', 'ports = [25, 26]',
                     'audit_log = "0ms"'):
            self.assertIn(line, shown)

    def test_errors_give_the_true_reason(self):
        for line, message in (
                ('retention.dead_letters = "1M"', '"1m" for minutes or "30d"'),
                ('retention.events = "1 year"', 'write "365d"'),
                ('http.timeout = "90d"', "out of range"),
                (r"include = ['conf.d\*.toml']", "separate directories with /"),
                ('\n# Zoë', "main.toml:2: error: is not valid UTF-8"),
                ('include = ["."]', "Is a directory"),
                ('storage.url = "postgresql:///a"', "and --embedded")):
            self.file.write_text(line, "cp1252")
            self.assertIn(message, self.run_with("check-config --embedded", 3))

    def test_a_single_underscore_is_reported(self):
        self.assertIn("did you mean POSTRIDER_LOG__LEVEL?", self.run_with(
            "check-config --embedded", LOG_LEVEL="debug"))

    def test_a_bad_database_url_is_explained_without_its_password(self):
        for url, cause in (
                ("postgresql://a:hunter2@/b?schema=c", 'no parameter "schema"'),
                ("postgresql://a:x/y?hunter2=z@/b", "percent-encoded"),
                ("postgresql://a:hunter2%zz@/b", "written as %25"),
                ("postgresql+psycopg://a:hunter2@/b?c=d", "must start with"),
                ("jdbc:postgresql:///b?password=hunter2", "must start with")):
            output = self.run_with("check-config", 3, STORAGE__URL=url)
            self.assertIn(cause, output)
            self.assertNotIn("hunter2", output)

    def test_a_database_url_may_keep_its_quotes(self):
        db = self.enterContext(harness.database())
        self.run_with("migrate up", STORAGE__URL=f'"{db}"')
        self.run_with("migrate status", STORAGE__URL=f"'{db}'")

    def test_master_keys_are_the_same_in_every_form(self):
        db = self.enterContext(harness.migrated_database())
        new, old = (base64.b64encode(c * 32).decode() for c in (b"n", b"o"))

        def key_ids(text, encoding):
            (self.folder / "keys").write_text(text, encoding)
            return self.run_with(
                "secrets status", STORAGE__URL=db,
                STORAGE__SECRET_KEY_FILE=str(self.folder / "keys"))

        clean = key_ids(f"{new}\n{old}\n", "ascii")
        self.assertEqual(len(clean.splitlines()), 2)
        for encoding in "utf-8-sig", "utf-16":
            self.assertEqual(
                key_ids(f"{new} \r\n\r\n\ufeff{old}", encoding), clean)


if __name__ == "__main__":
    unittest.main()
