"""A database, a receiver and configuration files that declare resources."""
import base64
import hashlib
import hmac
import subprocess
import tempfile
import unittest
from contextlib import contextmanager
from pathlib import Path

import harness

TENANT = '[[tenant]]\nid = "acme"\n'


def whsec(letter):
    return "whsec_" + base64.b64encode(letter.encode() * 32).decode()


def is_signed(webhook, secret):
    head = "{webhook-id}.{webhook-timestamp}.".format_map(webhook.headers)
    mac = hmac.digest(base64.b64decode(secret.removeprefix("whsec_")),
                      head.encode() + webhook.body, hashlib.sha256)
    return ("v1," + base64.b64encode(mac).decode()
            in webhook.headers["webhook-signature"].split())


class DeclaredTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.db = self.enterContext(harness.migrated_database())
        self.statuses = {}
        self.origin, self.received = self.enterContext(
            harness.receiver(self.statuses))
        self.variables = {}
        # A private copy causes no warning.
        self.master_key = self.write(harness.MASTER_KEY.read_text(), "master")

    def write(self, text, name="main.toml", encoding="utf-8"):
        path = self.folder / name
        path.touch(0o600)
        path.write_text(text, encoding)
        return path

    def endpoint(self, uid, *lines):
        """An [[endpoint]] of five lines, followed by `lines`."""
        return "\n".join((
            "[[endpoint]]", 'tenant = "acme"', f'uid = "{uid}"',
            f'url = "{self.origin}/{uid}"', 'types = ["*"]', *lines, ""))

    def start(self, command, file, *options):
        return subprocess.Popen(
            [harness.BINARY, command, "--config", file,
             "--set", "guard.allow=127.0.0.1/32",
             "--set", f"storage.secret_key_file={self.master_key}", *options],
            env=harness.environment(self.db) | self.variables,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8")

    def finish(self, process, code=0):
        with process:
            try:
                output = process.communicate(timeout=harness.TIMEOUT)[0]
            finally:
                process.kill()
        self.assertEqual(process.returncode, code, output)
        return output

    def apply(self, text, *options, code=0):
        return self.finish(
            self.start("apply", self.write(text), *options), code)

    @contextmanager
    def node(self, file, *settings):
        """Yields the API of a node that started from `file`."""
        with harness.node(self.db, *settings, POSTRIDER_CONFIG=str(file),
                          **self.variables) as (api, _):
            yield api

    def sql(self, statement, *values):
        return harness.sql(self.db, statement, *values)

    def endpoints(self, column="version"):
        return dict(self.sql(f"select uid, {column} from postrider.endpoint "
                             "where deleted_at is null"))

    def deliver(self, tenant="acme", event_type="order.paid"):
        """Publishes an event and returns the next webhook."""
        count = len(self.received)
        self.sql("select postrider.publish(%s, %s, '{\"order\":17}')",
                 tenant, event_type)
        harness.poll(lambda: len(self.received) > count)
        return self.received[count]
