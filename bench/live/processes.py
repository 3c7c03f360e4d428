"""Starts and stops the processes of one run."""
import os
import shutil
import signal
import socket
import subprocess
import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, suppress
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
Command = Sequence[str | Path]


class Failure(Exception):
    """An error that is reported without a traceback."""


def find_file(name: str, package: str, *folders: str | Path) -> str:
    search = [os.environ["PATH"], ROOT / "build/tools", "/usr/sbin"]
    found = shutil.which(name, os.F_OK, ":".join(map(str, folders or search)))
    if not found:
        raise Failure(f"{name} is missing (apt-get install {package})")
    return found


def kill_group(leader: int) -> None:
    with suppress(ProcessLookupError):
        os.killpg(leader, signal.SIGKILL)


class Processes(ExitStack):
    """Kills them on exit. They inherit no settings from the environment."""

    def __init__(self, folder: Path) -> None:
        super().__init__()
        self.folder = folder
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        self.daemons: dict[str, int] = {}
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(folder),
                            "LC_ALL": "C.UTF-8"}

    def run(self, command: Command,
            settings: Mapping[str, str] | None = None) -> str:
        process = subprocess.Popen(
            command, env={**self.environment, **(settings or {})}, text=True,
            cwd=self.folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.PIPE, start_new_session=True)
        try:
            output, errors = process.communicate(timeout=300)
        except BaseException:
            kill_group(process.pid)
            process.communicate()  # Until its children have exited too.
            raise
        if process.returncode != 0:
            raise Failure(f"{' '.join(map(str, command))} failed:\n"
                          + (output + errors)[-2000:])
        return output.strip()

    def start(self, name: str, command: Command,
              settings: Mapping[str, str] | None = None) -> None:
        """Usage is reported under the first word of `name`."""
        self.callback(self.kill, name)
        with (self.folder / f"{name}.log").open("a") as log:
            self.running[name] = subprocess.Popen(
                command, env={**self.environment, **(settings or {})},
                cwd=self.folder, stdin=subprocess.DEVNULL, stdout=log,
                stderr=log, start_new_session=True)

    def kill(self, name: str) -> None:
        if process := self.running.pop(name, None):
            kill_group(process.pid)
            process.wait()

    def check(self) -> None:
        for name, process in self.running.items():
            if (code := process.poll()) is not None:
                log = (self.folder / f"{name}.log").read_text(errors="replace")
                raise Failure(f"{name} exited with code {code}:\n{log[-2000:]}")

    def wait_for_port(self, port: int) -> None:
        for _ in range(3000):
            self.check()
            with socket.socket() as probe:
                if probe.connect_ex(("127.0.0.1", port)) == 0:
                    return
            time.sleep(0.1)
        raise Failure(f"nothing listens on port {port} after 5 minutes")

    def components(self) -> dict[int, str]:
        """The component that each process, with its descendants, is part of."""
        pids = {name: process.pid for name, process in self.running.items()}
        return {pid: name.split()[0]
                for name, pid in (pids | self.daemons).items()}
