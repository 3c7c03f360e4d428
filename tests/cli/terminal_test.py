"""A tenant's control characters reach a pipe, but never a terminal."""
import base64
import json
import os
import pty
import subprocess
import unittest

import harness
from command_case import NodeCommandCase

# Set the title, clear the screen with a C1 control, and reverse the text.
CONTROLS = "\x1b]0;title\x07 \x9b2J \u202e"


class Terminal(NodeCommandCase):
    def run_to(self, output, *words):
        return subprocess.run(
            [harness.BINARY, *words, "--color=never", "--url", self.url,
             "--token-file", harness.API_KEY],
            stdout=output, stderr=output, env=harness.environment(),
            timeout=harness.TIMEOUT, check=True).stdout

    def on_terminal(self, *words):
        screen, terminal = pty.openpty()
        self.addCleanup(os.close, screen)
        self.addCleanup(os.close, terminal)
        self.run_to(terminal, *words)
        os.write(terminal, b"\0")
        shown = b""
        while not shown.endswith(b"\0"):
            shown += os.read(screen, 65536)
        text = shown[:-1].decode()
        self.assertNotRegex(text, "[\x1b\x07\x9b\u202e]", words)
        return text

    def attempted(self, payload):
        origin, _ = self.enterContext(harness.receiver({}))
        self.endpoint(origin)
        event = self.api.call("POST", "/v1/events", {
            "tenant": self.tenant, "type": "a.b", "content_type": "text/plain",
            "payload_base64": base64.b64encode(payload).decode()})["id"]
        [attempt] = harness.poll(lambda: self.api.call(
            "GET", f"/v1/attempts?tenant={self.tenant}")["data"])
        return event, attempt["id"]

    def test_a_payload_is_escaped_only_on_a_terminal(self):
        payload = CONTROLS.encode() + b"\x9b" + "\n\tä".encode()
        event, attempt = self.attempted(payload)
        for words in (("events", "payload", event),
                      ("attempts", "body", attempt)):
            self.assertIn(
                r"\x1b]0;title\x07 \xc2\x9b2J \xe2\x80\xae\x9b" "\r\n\tä",
                self.on_terminal(*words))
            self.assertEqual(self.run_to(subprocess.PIPE, *words), payload)

    def test_json_on_a_terminal_has_the_same_value(self):
        _, attempt = self.attempted(CONTROLS.encode())
        shown = self.on_terminal("attempts", "body", attempt, "--json")
        self.assertEqual(json.loads(shown)["body"], CONTROLS)
        self.assertIn("curl", self.on_terminal("attempts", "curl", attempt))


if __name__ == "__main__":
    unittest.main()
