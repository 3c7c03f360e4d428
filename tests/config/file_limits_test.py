"""Oversized and deeply nested configuration files get a short refusal."""
import json
import signal
import subprocess
import unittest

import harness
from declared import TENANT, DeclaredTest

EXIT_CONFIG = 3
DOTTED = "k." * 100_000 + "k"
EVENT_TYPE = '[[event_type]]\nname = "a"\n'


def lines(pattern: str, count: int) -> str:
    return "".join(pattern % n + "\n" for n in range(count))


TOO_DEEP = "nested more than 256 deep"
TOO_MANY = "only the first 50 are shown"
REFUSED = {
    "dotted key": (f"{DOTTED} = 1", TOO_DEEP),
    "quoted parts": ('"k" . ' * 100_000 + "k = 1", TOO_DEEP),
    "table header": (f"[{DOTTED}]", TOO_DEEP),
    "array of tables": (f"[[{DOTTED}]]", TOO_DEEP),
    "key in an inline table": (f"a = [1, {{b = 2, {DOTTED} = 1}}]", TOO_DEEP),
    "key in a resource": (f"{EVENT_TYPE}schema.{DOTTED} = 1", TOO_DEEP),
    "key after strings": ("a = '\\'\nb = \"\"\"x\"\"\"\"\n" + f"{DOTTED} = 1",
                          TOO_DEEP),
    "arrays": ("a = " + "[" * 100_000, TOO_DEEP),
    "inline tables": ("a = " + "{a=" * 100_000, TOO_DEEP),
    "dotted keys in inline tables": (
        "a = " + ("{" + "k." * 200 + "k = ") * 200 + "1" + "}" * 200, TOO_DEEP),
    "long section": (f"[{'s' * 500_000}]\n" + lines("k%d=1", 200),
                     "longer than 4096 bytes"),
    "unknown keys": (lines("k%d = 1", 80_000), "limit of 1000 settings"),
    "unknown sections": (lines("[s%d]", 80_000), TOO_MANY),
    "unknown resources": (lines("[[r%d]]", 5_000), TOO_MANY),
    "keys of a resource": (TENANT + lines("k%d = 1", 80_000), "200 keys"),
    "headers": ("[[endpoint]]\n[endpoint.headers]\n"
                + lines("h%d_env='X'", 999), "200 keys"),
    "invalid resources": (lines("[[tenant]]\nk%d = 1", 1_000), TOO_MANY),
    "resources": ("[[tenant]]\n" * 90_000, "limit of 2000 resources"),
    "includes": ("include = [" + '"x",' * 100_000 + "]", "limit of 200 files"),
    "long value": (f"[log]\nlevel = '{'é' * 400_000}'", "log.level"),
    "long name": (f"[log]\n{'k' * 4_000} = 1", "unknown key"),
    "large file": ("#" * (2 << 20), "cannot be read"),
}


class FileLimits(DeclaredTest):
    def check(self, text: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [harness.BINARY, "check-config", "--embedded", self.write(text)],
            env=harness.environment(), capture_output=True, encoding="utf-8",
            timeout=harness.TIMEOUT)

    def assert_refused(self, text: str, cause: str) -> None:
        done = self.check(text)
        self.assertEqual(done.returncode, EXIT_CONFIG)
        self.assertLess(len(done.stderr), 12_000)
        self.assertIn(cause, done.stderr)

    def test_refusals_are_short(self) -> None:
        for name, (text, cause) in REFUSED.items():
            with self.subTest(name):
                self.assert_refused(text, cause)

    def test_includes_have_a_total_size(self) -> None:
        for n in range(18):
            self.write("#" * 1_000_000, f"part{n}.toml")
        self.assert_refused('include = ["part*.toml"]', "16 MiB in all files")

    def test_strings_comments_and_siblings_are_not_nesting(self) -> None:
        noise = ".[{" * 300
        done = self.check(
            f"# {noise}\n{EVENT_TYPE}description = '''\n{noise}'''\n"
            f"[event_type.sample]\nquoted = \"\\\"{noise}\"\n"
            f"numbers = [{'[1.5], {a.b = 1}, ' * 300}]\n"
            + lines("a.b%d = {}", 2_000) + "k." * 100 + "k = 1")
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_a_node_survives_reloading_them(self) -> None:
        file = self.write("")
        command = [harness.BINARY, "serve", "--config", file,
                   "--set", "api.listen=127.0.0.1:0",
                   "--set", "admin.listen=127.0.0.1:0",
                   "--set", f"api.key_file={harness.API_KEY}",
                   "--set", f"storage.secret_key_file={self.master_key}"]
        with harness.serving(command, harness.environment(self.db)) as (api, _):
            self.write(REFUSED["table header"][0])
            api.process.send_signal(signal.SIGHUP)
            harness.poll(lambda: TOO_DEEP in api.log.read_text())
            for name in ("dotted key", "unknown keys", "invalid resources"):
                text, cause = REFUSED[name]
                self.write(text)
                report = api.request("POST", "/v1/config/reload")
                self.assertLess(len(report.body), 20_000)
                self.assertIn(cause, json.dumps(report.json()))


if __name__ == "__main__":
    unittest.main()
