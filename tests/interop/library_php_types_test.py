"""Type-checks clients/php with Mago. Debian 12 has no type checker for PHP."""
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from svix_sdk import ROOT, TOOLS, skip

MAGO = TOOLS / "mago"


def analyze(folder):
    done = subprocess.run(
        [MAGO, "analyze", "--minimum-fail-level", "warning"], cwd=folder,
        capture_output=True, text=True, timeout=240)
    return done.returncode, done.stdout + done.stderr


class Types(unittest.TestCase):
    def test_the_library_has_no_findings(self):
        status, output = analyze(ROOT / "clients/php")
        self.assertEqual(status, 0, output)

    def test_a_caller_is_checked_although_parameters_are_mixed(self):
        with tempfile.TemporaryDirectory() as folder:
            shutil.copytree(ROOT / "clients/php", folder, dirs_exist_ok=True)
            Path(folder, "src/caller.php").write_text(
                r"<?php return new Postrider\Event('a', 'b', 1, key: 1.5);")
            status, output = analyze(folder)
        self.assertNotEqual(status, 0)
        self.assertIn("invalid-argument", output)


if __name__ == "__main__":
    if not MAGO.exists():
        skip("needs Rust 1.100 or newer, for tests/run --interop to build Mago")
    unittest.main()
