"""What the private database servers of the tests have in common."""
import os
import pwd
import shutil
import signal
import subprocess
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from ports import free_port
from processes import children_of, has_exited


class PrivateServer:
    """A server on a free loopback port, with its files in a temporary folder.

    A subclass provides install(), command() and is_ready().
    """

    def __init__(self) -> None:
        self.port = free_port()
        self.process: subprocess.Popen[bytes] | None = None
        self.folder = Path(tempfile.mkdtemp(prefix="postrider-server-"))
        self.log = self.folder / "server.log"
        # Database servers refuse to run as root.
        self.account: dict[str, Any] = {}
        if os.getuid() == 0:
            user = pwd.getpwnam("nobody")
            os.chown(self.folder, user.pw_uid, user.pw_gid)
            self.account = {"user": user.pw_uid, "group": user.pw_gid,
                            "extra_groups": []}

    def __enter__(self) -> Any:
        try:
            self.install()
            self.start()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: Any) -> None:
        self.kill()
        shutil.rmtree(self.folder)

    def install(self) -> None:
        raise NotImplementedError

    def command(self) -> list[str]:
        raise NotImplementedError

    def is_ready(self) -> bool:
        raise NotImplementedError

    def spawn(self, command: list[str]) -> subprocess.Popen[bytes]:
        with self.log.open("ab") as log:
            return subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                cwd=self.folder, **self.account)

    def run(self, command: list[str]) -> None:
        assert self.spawn(command).wait(120) == 0, self.log.read_text()

    def start(self) -> None:
        """Returns once the server accepts connections, on the same port."""
        self.process = self.spawn(self.command())
        deadline = time.monotonic() + 120
        while not self.is_ready():
            assert self.process.poll() is None, self.log.read_text()
            assert time.monotonic() < deadline, self.log.read_text()
            time.sleep(0.05)

    def send_signal(self, number: int) -> list[int]:
        """Signals the server and its children, and returns their pids."""
        assert self.process
        pid = self.process.pid
        # Stopped, it cannot fork a child that the list would miss.
        os.kill(pid, signal.SIGSTOP)
        pids = children_of(pid)
        for target in [*pids, pid]:
            with suppress(ProcessLookupError):
                os.kill(target, number)
        return pids

    def kill(self) -> None:
        """Ends every process of the server with SIGKILL."""
        if self.process and self.process.poll() is None:
            children = self.send_signal(signal.SIGKILL)
            self.process.wait()
            while not all(map(has_exited, children)):
                time.sleep(0.01)

    def freeze(self) -> None:
        self.send_signal(signal.SIGSTOP)

    def thaw(self) -> None:
        self.send_signal(signal.SIGCONT)
