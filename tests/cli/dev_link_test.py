"""`postrider dev` prints a link that opens the dashboard, signed in."""
import re
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

import harness

LINK = re.compile(r"http://127\.0\.0\.1:(\d+)(/ui/)#token=(\w+)\n")


class DevLink(unittest.TestCase):
    def test_the_link_works_and_its_key_is_not_logged(self):
        output = self.enterContext(tempfile.NamedTemporaryFile())
        log = self.enterContext(tempfile.NamedTemporaryFile())
        with subprocess.Popen(
                [harness.BINARY, "dev", "--rate", "0", "--log-level", "debug"],
                env=harness.environment(), stdout=output, stderr=log) as dev:
            try:
                printed = Path(output.name).read_text
                link = harness.poll(lambda: LINK.search(printed()), printed)
                self.assertEqual(printed().index("http://"), link.start())
                port, page, key = link.groups()
                api = harness.Client(int(port))
                self.assertEqual(api.request("GET", page).status, 200)
                types = api.call("GET", "/v1/event-types", key=key)["data"]
                self.assertEqual(
                    [one["name"] for one in types],
                    ["order.created", "order.paid", "order.shipped"])
            finally:
                dev.send_signal(signal.SIGINT)
        self.assertEqual(dev.returncode, 0)
        self.assertIn('"msg"', Path(log.name).read_text())
        self.assertNotIn(key, Path(log.name).read_text())


if __name__ == "__main__":
    unittest.main()
