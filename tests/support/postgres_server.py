"""A private PostgreSQL server with logical replication and durable commits.

    with PostgresServer() as server:
        server.sql("create table outbox (id int)")
        server.kill()
        server.start()
"""
import signal
import time
from contextlib import closing
from pathlib import Path
from typing import Any

import psycopg2

from private_server import PrivateServer

PROGRAMS = max(Path("/usr/lib/postgresql").glob("*/bin/initdb"),
               key=lambda path: float(path.parts[-3])).parent


class PostgresServer(PrivateServer):
    """`url` is the superuser's. Every other role needs its password."""

    def __init__(self, *settings: str, programs: Path = PROGRAMS) -> None:
        """`settings` are `name=value`; `programs` is the folder of initdb."""
        super().__init__()
        self.programs = programs.resolve()
        self.settings = settings
        self.url = self.url_of("postgres")

    def url_of(self, database: str, login: str = "postgres") -> str:
        return f"postgresql://{login}@127.0.0.1:{self.port}/{database}"

    def connect(self, database: str = "postgres") -> Any:
        """A connection with autocommit."""
        connection = psycopg2.connect(self.url_of(database),
                                      client_encoding="UTF8")
        connection.autocommit = True
        return connection

    def sql(self, statement: str, *values: Any,
            database: str = "postgres") -> list[Any]:
        with closing(self.connect(database)) as connection:
            cursor = connection.cursor()
            cursor.execute(statement, values or None)
            return cursor.fetchall() if cursor.description is not None else []

    def configure(self, name: str, value: str) -> None:
        """Changes a setting whose `value` is spelled as the server shows it."""
        self.sql(f"alter system set {name} = %s", value)
        self.sql("select pg_reload_conf()")
        deadline = time.monotonic() + 60
        while self.sql(f"show {name}") != [(value,)]:
            assert time.monotonic() < deadline, name
            time.sleep(0.01)
        # The checkpointer decides whether commits wait for standbys.
        self.sql("checkpoint")

    def install(self) -> None:
        self.run([str(self.programs / "initdb"), "--pgdata=data", "--no-sync",
                  "--username=postgres", "--encoding=UTF8", "--locale=C"])
        (self.folder / "data/pg_hba.conf").write_text(
            "host all postgres 127.0.0.1/32 trust\n"
            "host replication postgres 127.0.0.1/32 trust\n"
            "host all all 127.0.0.1/32 scram-sha-256\n")

    def command(self) -> list[str]:
        # Shared memory in files is removed with the folder, even after SIGKILL.
        settings = ("listen_addresses=127.0.0.1", f"port={self.port}",
                    "unix_socket_directories=", "wal_level=logical",
                    "dynamic_shared_memory_type=mmap", *self.settings)
        return [str(self.programs / "postgres"), "-D", "data",
                *(f"--{setting}" for setting in settings)]

    def is_ready(self) -> bool:
        try:
            return bool(self.sql("select 1"))
        except psycopg2.OperationalError:
            return False

    def __exit__(self, *details: Any) -> None:
        # Only a shutdown frees the server's System V shared memory segment.
        if self.process and self.process.poll() is None:
            self.thaw()
            self.process.send_signal(signal.SIGQUIT)
            self.process.wait()
        super().__exit__(*details)
