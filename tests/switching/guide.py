"""Runs the code blocks of a switching guide beside background traffic."""
import subprocess
import tempfile
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import chdir
from pathlib import Path

from harness import (API_KEY, BINARY, TIMEOUT, environment, migrated_database,
                     node, poll, serving)
from ports import free_ports
from procedures import DOCS, commands, shell


def first_arrivals(items):
    return list(dict.fromkeys(items))


class GuideCase(unittest.TestCase):
    page = ""
    maxDiff = None

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        # An embedded PostgreSQL runs as another user if the test is root.
        self.folder.chmod(0o755)
        (self.folder / "postrider").symlink_to(Path(BINARY).resolve())
        (self.folder / "python3").symlink_to("/usr/bin/python3")
        for example in (DOCS / "examples").iterdir():
            (self.folder / example.name).symlink_to(example)
        self.variables = {"PATH": f"{self.folder}:{environment()['PATH']}"}
        self.loops = []

    def block(self, heading, language="sh", index=0):
        return commands(self.page, heading, language)[index]

    def follow(self, heading, index=0):
        return shell(self.block(heading, index=index), self.folder,
                     **self.variables)

    def refused(self, heading: str, index: int = 0) -> str:
        """Returns the output of a block that must end with exit code 1."""
        return shell(f"set +e\n{self.block(heading, index=index)}[ $? = 1 ]",
                     self.folder, **self.variables)

    def try_endpoint(self, heading: str, index: int) -> str:
        """Runs a block that starts a node, and the next one beside it."""
        *setup, serve = self.block(heading, index=index).splitlines()
        shell("\n".join(setup), self.folder, **self.variables)
        api, admin = (f"127.0.0.1:{port}" for port in free_ports(2))
        variables = self.variables | {"POSTRIDER_API__LISTEN": api,
                                      "POSTRIDER_ADMIN__LISTEN": admin}
        with chdir(self.folder), serving(["bash", "-c", f"exec {serve}"],
                                         environment() | variables):
            return shell(self.block(heading, index=index + 1), self.folder,
                         **variables)

    def write_config(self, addresses):
        """Writes the guide's file with local addresses for its examples."""
        text = self.block("Prepare", "toml")
        for example, local in (addresses
                               | {"10.1.0.0/16": "127.0.0.1/32"}).items():
            self.assertIn(example, text)
            text = text.replace(example, local)
        (self.folder / "postrider.toml").write_text(text)

    def start_node(self):
        self.db = self.enterContext(migrated_database())
        self.api, self.admin = self.enterContext(node(self.db))
        self.variables |= {"POSTRIDER_URL": f"http://127.0.0.1:{self.api.port}",
                           "POSTRIDER_TOKEN_FILE": str(API_KEY)}

    def spawn(self, command, **options):
        process = subprocess.Popen(
            ["bash", "-c", f"exec {command}"], cwd=self.folder, text=True,
            env=environment() | self.variables, **options)
        self.enterContext(process)
        self.addCleanup(process.terminate)
        return process

    def stop(self, process):
        process.terminate()
        self.assertEqual(process.wait(TIMEOUT), 0)

    def repeat(self, step):
        """Calls `step` in a thread until the returned function is called."""
        stopping = threading.Event()

        def loop():
            while not stopping.wait(0.2):
                step()

        def stop():
            stopping.set()
            running.result(TIMEOUT)

        running = self.enterContext(ThreadPoolExecutor(1)).submit(loop)
        self.loops.append(running)
        self.addCleanup(stopping.set)
        return stop

    def until(self, condition):
        def check():
            for loop in self.loops:
                if loop.done():
                    loop.result()
            return condition()

        self.assertTrue(poll(check))

    def until_more(self, items):
        """Waits until the list that `items` returns has grown by three."""
        before = len(items())
        self.until(lambda: len(items()) >= before + 3)
