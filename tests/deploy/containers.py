"""Runs what a container would run as a local process.

The process gets the container's command, environment and files. Its mount
points are moved into a temporary folder, and its ports to free loopback ports.
"""
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
import urllib.error
import urllib.request
from pathlib import Path

from harness import BINARY, TIMEOUT, poll

ROOT = Path(__file__).resolve().parents[2]
TOOLS = os.pathsep.join([str(ROOT / "build/tools"),
                         str(ROOT / "build/tools/containers/bin"),
                         os.environ["PATH"]])
GUIDE = (ROOT / "docs/containers.md").read_text()
DOCKERFILE = (ROOT / "deploy/docker/Dockerfile").read_text()


def tool(name: str) -> str:
    return shutil.which(name, path=TOOLS) or name


def main(*programs: str) -> None:
    for name in programs:
        if not shutil.which(name, path=TOOLS):
            print(f"skipped: {name} is not in build/tools or on PATH")
            sys.exit(77)
    unittest.main()


def image_environment() -> dict[str, str]:
    """The ENV instructions of the Dockerfile's last stage."""
    stage = DOCKERFILE.replace("\\\n", " ").rpartition("\nFROM ")[2]
    return dict(word.split("=", 1)
                for line in re.findall(r"(?m)^ENV (.*)", stage)
                for word in shlex.split(line))


def get(url: str) -> tuple[int, bytes]:
    """The status is 0 if there is no response."""
    direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with direct.open(url, timeout=TIMEOUT) as response:
            return response.status, response.read()
    except urllib.error.HTTPError as error:
        return error.code, error.read()
    except OSError:
        return 0, b""


class Container:
    def __init__(self, test: unittest.TestCase, environment: dict[str, str],
                 mounts: list[str], ports: dict[int, int]) -> None:
        """`ports` maps the container's ports to local ones."""
        self.test = test
        self.root = Path(test.enterContext(tempfile.TemporaryDirectory()))
        self.mounts = mounts
        self.ports = ports
        self.log = self.root / "log"
        (self.root / "postrider").symlink_to(Path(BINARY).resolve())
        self.environment = {name: self.remap(value)
                            for name, value in environment.items()}
        self.environment["PATH"] = f"{self.root}{os.pathsep}{TOOLS}"

    def remap(self, text: str) -> str:
        for mount in self.mounts:
            text = re.sub(rf"(?<![\w/.-]){re.escape(mount)}\b",
                          f"{self.root}{mount}", text)
        return re.sub(r"\b(?:0\.0\.0\.0|127\.0\.0\.1):(\d+)",
                      lambda found: "127.0.0.1:%d" % self.ports.get(
                          int(found[1]), int(found[1])), text)

    def path(self, inside: str) -> Path:
        path = self.root / inside.lstrip("/")
        path.parent.mkdir(parents=True, exist_ok=True)
        return path

    def url(self, port: int, path: str) -> str:
        return f"http://127.0.0.1:{self.ports[port]}{path}"

    def run(self, *command: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [self.remap(word) for word in command], env=self.environment,
            cwd=self.root, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True, timeout=2 * TIMEOUT)

    def output(self, *command: str) -> str:
        """The output of a command that must succeed."""
        done = self.run(*command)
        self.test.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def start(self, *command: str) -> subprocess.Popen[bytes]:
        with self.log.open("ab") as log:
            process = subprocess.Popen(
                [self.remap(word) for word in command], env=self.environment,
                cwd=self.root, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.test.addCleanup(process.wait)
        self.test.addCleanup(process.kill)
        return process

    def wait_for(self, condition):
        result = poll(condition)
        self.test.assertTrue(result, self.log.read_text())
        return result
