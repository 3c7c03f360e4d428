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
        done = subprocess.run(
            command, env={**self.environment, **(settings or {})}, text=True,
            cwd=self.folder, stdin=subprocess.DEVNULL, capture_output=True,
            timeout=300)
        if done.returncode != 0:
            raise Failure(f"{' '.join(map(str, command))} failed:\n"
                          + (done.stdout + done.stderr)[-2000:])
        return done.stdout.strip()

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
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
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
