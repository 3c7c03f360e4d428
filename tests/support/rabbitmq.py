"""A private RabbitMQ server on loopback."""
import os
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import pika
from harness import TIMEOUT, TLS_CERT, TLS_KEY, poll
from ports import free_port, free_ports

PROGRAMS = Path(__file__).resolve().parents[2] / "build/tools/rabbitmq/bin"
AUTH = {"type": "basic", "username": "relay", "password": "s3cret pass"}
LOOPBACK_ONLY = "-kernel inet_dist_use_interface {127,0,0,1}"


class RabbitMQ:
    def __init__(self, folder: Path, settings: str, programs: Path = PROGRAMS,
                 name: str = "test", epmd_port: int = 0) -> None:
        """The nodes of a cluster have different names and the same port."""
        assert programs.is_dir(), f"RabbitMQ is not installed in {programs}"
        self.folder, self.programs = folder, programs
        self.port, self.tls_port, distribution = free_ports(3)
        self.epmd_port = epmd_port or free_port()
        (folder / ".erlang.cookie").write_text("test")
        (folder / ".erlang.cookie").chmod(0o400)
        self.url = f"amqp://127.0.0.1:{self.port}"
        (folder / "plugins").write_text("[].\n")
        (folder / "server.conf").write_text(f"""
listeners.tcp.1 = 127.0.0.1:{self.port}
listeners.ssl.1 = 127.0.0.1:{self.tls_port}
ssl_options.certfile = {TLS_CERT}
ssl_options.keyfile = {TLS_KEY}
default_user = {AUTH["username"]}
default_pass = {AUTH["password"]}
log.console = true
{settings}
""")
        self.environment = os.environ | {
            "PATH": f"{programs}:{os.environ['PATH']}",
            "HOME": str(folder), "ERL_EPMD_ADDRESS": "127.0.0.1",
            "LC_ALL": "C.UTF-8", "ERL_EPMD_PORT": str(self.epmd_port),
            "RABBITMQ_NODENAME": f"{name}@localhost",
            "RABBITMQ_DIST_PORT": str(distribution),
            "RABBITMQ_CONF_ENV_FILE": str(folder / "none"),
            "RABBITMQ_PID_FILE": str(folder / "pid"),
            "RABBITMQ_CONFIG_FILE": str(folder / "server.conf"),
            "RABBITMQ_ENABLED_PLUGINS_FILE": str(folder / "plugins"),
            "RABBITMQ_MNESIA_BASE": str(folder / "db"),
            "RABBITMQ_LOG_BASE": str(folder / "log"),
            "RABBITMQ_CTL_ERL_ARGS": LOOPBACK_ONLY,
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS":
                f"+sbwt none +sbwtdcpu none +sbwtdio none {LOOPBACK_ONLY}"}

    def start(self) -> None:
        output = self.folder / "output"
        with output.open("w") as file:
            self.process = subprocess.Popen(
                [self.programs / "rabbitmq-server"], env=self.environment,
                cwd=self.folder, stdout=file, stderr=file,
                start_new_session=True)
        assert poll(lambda: self.process.poll() is not None
                    or "completed with" in output.read_text())
        assert self.process.poll() is None, output.read_text()

    def signal(self, number: int) -> None:
        os.killpg(self.process.pid, number)

    def kill(self) -> None:
        if self.process.poll() is None:
            self.signal(signal.SIGKILL)
        self.process.wait()

    def ctl(self, *arguments: str) -> str:
        return subprocess.check_output(
            [self.programs / "rabbitmqctl", "--silent", *arguments], text=True,
            env=self.environment, cwd=self.folder, timeout=TIMEOUT)

    @contextmanager
    def channel(self) -> Iterator[Any]:
        with pika.BlockingConnection(pika.ConnectionParameters(
                "127.0.0.1", self.port, heartbeat=0,
                credentials=pika.PlainCredentials(
                    AUTH["username"], AUTH["password"]))) as connection:
            yield connection.channel()

    def declare(self, name: str, binding: str = "#", exchange: str = "",
                **arguments: Any) -> None:
        """Binds a durable queue to `exchange`, or to one of its own name."""
        with self.channel() as channel:
            channel.exchange_declare(exchange or name, "topic", durable=True)
            channel.queue_declare(name, durable=True, arguments=arguments)
            channel.queue_bind(name, exchange or name, binding)

    def save_definitions(self) -> None:
        """Without this, a kill can lose a binding that was just confirmed."""
        self.ctl("eval", "ok = mnesia:sync_log().")

    def take(self, queue: str) -> list[tuple[str, Any, bytes]]:
        """Removes the messages: routing key, properties and body of each."""
        messages = []
        with self.channel() as channel:
            while (got := channel.basic_get(queue, auto_ack=True))[0]:
                messages.append((got[0].routing_key, got[1], got[2]))
        return messages


@contextmanager
def rabbitmq(settings: str = "", programs: Path = PROGRAMS,
             erlang_arguments: str = "") -> Iterator[RabbitMQ]:
    with tempfile.TemporaryDirectory() as folder:
        server = RabbitMQ(Path(folder), settings, programs)
        server.environment["RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"] += (
            " " + erlang_arguments)
        with (subprocess.Popen(["epmd"], env=server.environment) as epmd,
              ExitStack() as cleanup):
            cleanup.callback(epmd.kill)
            cleanup.callback(server.kill)
            server.start()
            yield server
