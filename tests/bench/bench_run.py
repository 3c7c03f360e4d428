"""Runs `postrider bench` on a new database."""
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import BINARY, environment, migrated_database, sql


class BenchTest(unittest.TestCase):
    def bench(self, *arguments, code=0, prepare=""):
        """Returns the report, if one was written, and sets `self.output`.

        `prepare` is SQL to run on the database first.
        """
        folder = self.enterContext(tempfile.TemporaryDirectory())
        url, report = Path(folder, "url"), Path(folder, "report.json")
        url.write_text(self.enterContext(migrated_database()))
        os.chmod(url, 0o600)
        if prepare:
            sql(url.read_text(), prepare)
        done = subprocess.run(
            [BINARY, "bench", *arguments, "--database-url-file", url,
             "--report", report],
            text=True, capture_output=True, env=environment())
        self.output = done.stdout + done.stderr
        self.assertIn(done.returncode,
                      code if isinstance(code, tuple) else (code,), self.output)
        return json.loads(report.read_text()) if report.exists() else None

    @staticmethod
    def missed(report):
        return [one["assert"] for one in report["asserts"] if not one["met"]]
