"""Runs the command line against a node or a scripted HTTP server."""
import http.server
import json
import shlex
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

import harness
from node_case import NodeCase


class CommandCase(unittest.TestCase):
    url = ""

    def setUp(self):
        super().setUp()
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, content):
        data = content.encode() if isinstance(content, str) else content
        (self.folder / name).write_bytes(data)

    def start(self, line, **variables):
        assert self.url, "a test must not use the default address"
        process = self.enterContext(subprocess.Popen(
            [harness.BINARY, *shlex.split(line)], cwd=self.folder,
            stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            stderr=subprocess.PIPE, encoding="utf-8", errors="replace",
            env=harness.environment() | {
                "POSTRIDER_URL": self.url, "POSTRIDER_ADMIN_URL": self.url,
                "POSTRIDER_TOKEN_FILE": str(harness.API_KEY)} | variables))
        self.addCleanup(process.kill)
        return process

    def cli(self, line, code=0, *messages, **variables):
        """Checks the exit code and standard error; returns standard output."""
        process = self.start(line, **variables)
        output, self.errors = process.communicate("", harness.TIMEOUT)
        self.assertEqual(process.returncode, code, f"{line}\n{self.errors}")
        for message in messages:
            self.assertIn(message, self.errors, line)
        return output

    def json(self, line, *expected):
        return json.loads(self.cli(line + " --json", *expected))

    def serve(self, *responses):
        """Sends each (status, body) in turn, then repeats the last."""
        pending = list(responses)
        requests = []
        keys = self.keys = set()

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.rfile.read(int(self.headers.get("Content-Length", 0)))
                requests.append(self.path)
                keys.update(self.headers.get_all("Authorization", ()))
                status, body = pending.pop(0) if pending[1:] else pending[0]
                if status is None:
                    return
                body = body if isinstance(body, str) else json.dumps(body)
                self.send_response_only(status)
                self.send_header("Content-Length", str(len(body)))
                self.send_header("Connection", "close")
                self.end_headers()
                self.wfile.write(body.encode())

            do_POST = do_PUT = do_PATCH = do_DELETE = do_GET

        server = self.enterContext(
            http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, args=(0.02,)).start()
        self.addCleanup(server.shutdown)
        self.url = f"http://127.0.0.1:{server.server_port}"
        return requests


class NodeCommandCase(CommandCase, NodeCase):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.url = f"http://127.0.0.1:{cls.api.port}"

    def setUp(self):
        super().setUp()
        self.send = f"send a.b --tenant {self.tenant}"

    def events(self):
        return self.json(f"events list --tenant {self.tenant} --all")["data"]

    def payload(self, event):
        return self.api.request("GET", f"/v1/events/{event['id']}/payload").body

    def endpoint(self, url):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "url": url, "types": ["*"]})["id"]
