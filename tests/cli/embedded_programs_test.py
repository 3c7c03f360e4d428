"""Where `postrider dev` looks for the PostgreSQL that a cluster needs."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import BINARY, TIMEOUT

POSTGRES = """
if [ "$1" = --version ]; then echo "postgres (PostgreSQL) {0}.1"; exit; fi
echo "stand-in {0} was started"
exit 1"""


def write_program(path, script):
    path.parent.mkdir(exist_ok=True)
    path.parent.chmod(0o755)
    path.write_text(f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)


class EmbeddedPrograms(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root.chmod(0o755)
        data = self.root / "state/data"
        data.mkdir(parents=True)
        # A version that no system has.
        (data / "PG_VERSION").write_text("99\n")
        for folder in (data, data.parent):
            folder.chmod(0o777)

    def installation(self, version):
        folder = self.root / f"pg{version}"
        write_program(folder / "initdb", "exit 1")
        write_program(folder / "postgres", POSTGRES.format(version))
        return folder

    def failure(self, *path):
        done = subprocess.run(
            [BINARY, "dev", "--dir", self.root / "state", "--for", "1s"],
            env={"PATH": os.pathsep.join(map(str, path))}, text=True,
            capture_output=True, timeout=TIMEOUT)
        self.assertNotEqual(done.returncode, 0)
        return done.stderr

    def test_another_version_is_not_started_on_the_cluster(self):
        self.assertIn("created by PostgreSQL 99, which is not installed",
                      self.failure(self.installation(9), "/usr/bin"))

    def test_the_right_version_is_found_in_path(self):
        said = self.failure(self.installation(98), self.installation(99))
        self.assertIn("stand-in 99 was started", said)

    def test_pg_config_names_a_folder_outside_path(self):
        folder = self.root / "bin"
        write_program(folder / "pg_config", f"echo {self.installation(99)}")
        self.assertIn("stand-in 99 was started", self.failure(folder))


if __name__ == "__main__":
    unittest.main()
