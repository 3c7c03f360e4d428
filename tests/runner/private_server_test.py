"""Signals reach a server's children, whatever other processes are doing."""
import io
import os
import signal
import subprocess
import sys
import unittest
from unittest import mock

from private_server import PrivateServer


class Shell(PrivateServer):
    def install(self):
        pass

    def command(self):
        return ["sh", "-c", "sleep 300 & echo $!; wait"]

    def is_ready(self):
        return self.log.read_text().endswith("\n")


class Signals(unittest.TestCase):
    def setUp(self):
        self.server = self.enterContext(Shell())

    def assert_child_is_found(self):
        self.assertEqual(self.server.send_signal(signal.SIGCONT),
                         [int(self.server.log.read_text())])

    def test_another_process_exits_during_the_scan(self):
        def failing(call):
            def wrapper(path, *arguments, **options):
                if str(path).startswith(f"/proc/{os.getpid()}/"):
                    raise ProcessLookupError(path)
                return call(path, *arguments, **options)
            return wrapper

        with (mock.patch("os.stat", failing(os.stat)),
              mock.patch("io.open", failing(io.open))):
            self.assert_child_is_found()

    def test_another_process_has_a_name_that_is_not_utf8(self):
        code = r"open('/proc/self/comm', 'wb', 0).write(b'a) \xc3'); input('.')"
        with subprocess.Popen([sys.executable, "-c", code], bufsize=0,
                              stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE) as other:
            self.assertEqual(other.stdout.read(1), b".")
            self.assert_child_is_found()
            other.stdin.write(b"\n")


if __name__ == "__main__":
    unittest.main()
