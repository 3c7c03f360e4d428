"""A private moto server on loopback, in place of SQS."""
import json
import os
import shutil
import socket
import subprocess
import sys
import urllib.request
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from harness import TIMEOUT, poll
from ports import free_port

TOOLS = Path(__file__).resolve().parents[2] / "build/tools/moto/bin"
MOTO = shutil.which("moto_server", path=TOOLS) or shutil.which("moto_server")
PATCH = Path(__file__).resolve().with_name("moto_patch")
AUTH = {"type": "aws", "access_key_id": "test", "secret_access_key": "secret"}


class SqsServer:
    def __init__(self) -> None:
        self.port = free_port()

    def is_listening(self) -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def call(self, action: str, **fields: Any) -> Any:
        request = urllib.request.Request(
            f"http://127.0.0.1:{self.port}/", json.dumps(fields).encode(), {
                "Content-Type": "application/x-amz-json-1.0",
                "X-Amz-Target": f"AmazonSQS.{action}",
                "Authorization": "AWS4-HMAC-SHA256 Credential=test/20200101/"
                                 "eu-west-1/sqs/aws4_request, Signature=0"})
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(request, timeout=TIMEOUT) as response:
            return json.loads(response.read() or "{}")


def require_moto() -> str:
    if not MOTO:
        print("skipped: moto_server is not in build/tools/moto or on PATH")
        sys.exit(77)
    return MOTO


@contextmanager
def sqs_server() -> Iterator[SqsServer]:
    server = SqsServer()
    with subprocess.Popen(
            [require_moto(), "-H", "127.0.0.1", "-p", str(server.port)],
            env=os.environ | {"AWS_EC2_METADATA_DISABLED": "true",
                              "PYTHONPATH": str(PATCH)},
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        try:
            assert poll(server.is_listening), "moto did not start"
            yield server
        finally:
            process.kill()
