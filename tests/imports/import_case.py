"""Runs `postrider import` against a node with a database of its own."""

import base64
import json
import subprocess
import unittest

import harness

TABLES = (
    "tenant endpoint endpoint_secret subscription event_type audit_log "
    "event imported_endpoint imported_application"
).split()


def secret(seed):
    return "whsec_" + base64.b64encode(f"{seed:*>24}".encode()).decode()


class ImportCase(unittest.TestCase):
    settings = ()

    def setUp(self):
        self.db = self.enterContext(harness.migrated_database())
        # A worker would change the version of a deleted or disabled endpoint
        # at any time, also between two calls of `stored`.
        self.api, _ = self.enterContext(
            harness.node(self.db, "node.role=api", *self.settings)
        )

    def start_worker(self):
        self.enterContext(harness.node(self.db, "node.name=worker"))

    def start(self, *words, api=None, **variables):
        port = (api or self.api).port
        process = self.enterContext(
            subprocess.Popen(
                [harness.BINARY, "import", *words],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.PIPE,
                env=harness.environment()
                | {
                    "POSTRIDER_URL": f"http://127.0.0.1:{port}",
                    "POSTRIDER_TOKEN_FILE": str(harness.API_KEY),
                }
                | variables,
            )
        )
        self.addCleanup(process.kill)
        return process

    def run_import(self, *words, data=b"", code=0, **variables):
        """Returns endpoint counts; sets `problems`, `summary` and `text`."""
        process = self.start(*words, "--json", **variables)
        output, errors = process.communicate(data, harness.TIMEOUT)
        self.text = (output + errors).decode()
        self.assertEqual(process.returncode, code, self.text)
        *self.problems, self.summary = map(
            json.loads, output.splitlines() or ["{}"]
        )
        return self.counts("endpoints")

    def counts(self, kind):
        return {name: n for name, n in self.summary.get(kind, {}).items() if n}

    def dry_then_real(self, run):
        """A dry run must change nothing, and report what the real run does."""
        before = self.stored()
        run("--dry-run")
        self.assertEqual(self.stored(), before)
        predicted = self.problems, self.summary | {"dry_run": False}
        counts = run()
        self.assertEqual((self.problems, self.summary), predicted)
        return counts

    def stored(self):
        return [
            harness.sql(
                self.db, f"select t::text from postrider.{name} t order by 1"
            )
            for name in TABLES
        ]

    def assert_problems(self, *expected):
        """Each is the item and a part of its cause."""
        self.assertEqual(
            [one["item"] for one in self.problems],
            [item for item, _ in expected],
            self.text,
        )
        for problem, (_, cause) in zip(self.problems, expected):
            self.assertIn(cause, problem["cause"])

    def endpoints(self, tenant):
        """Oldest first."""
        return self.api.call("GET", f"/v1/endpoints?tenant={tenant}&limit=250")[
            "data"
        ][::-1]

    def search(self, text):
        found = self.api.call("GET", f"/v1/search?q={text}")["data"]
        return [one["id"] for one in found]

    def secret_of(self, tenant, name):
        return self.api.call(
            "GET", f"/api/v1/app/{tenant}/endpoint/{name}/secret"
        )["key"]
