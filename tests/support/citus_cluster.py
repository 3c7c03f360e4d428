"""A private Citus cluster on loopback, in the database `postgres`.

    with CitusCluster(workers=2) as cluster:
        cluster.coordinator.sql("select * from pg_dist_node")
"""
import subprocess
import uuid
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from postgres_server import PROGRAMS, PostgresServer

EXTENSION = (Path("/usr/share/postgresql") / PROGRAMS.parts[-2]
             / "extension/citus.control")


def citus_settings() -> list[str]:
    lines = Path(__file__).with_name("citus.conf").read_text().splitlines()
    return [line.replace(" = ", "=").replace("'", "") for line in lines
            if not line.startswith(("#", "port"))]


class CitusCluster(ExitStack):
    def __init__(self, workers: int, *settings: str) -> None:
        """`settings` are `name=value`, for every server."""
        super().__init__()
        self.servers = [PostgresServer(*citus_settings(), *settings)
                        for _ in range(workers + 1)]
        self.coordinator, *self.workers = self.servers

    def __enter__(self) -> Any:
        with ExitStack() as started:
            for server in self.servers:
                started.enter_context(server)
            self.add_citus("postgres")
            self.push(started.pop_all())
        return self

    def new_database(self) -> str:
        """Names an empty database on each server, still without Citus."""
        name = f"test_{uuid.uuid4().hex}"
        for server in self.servers:
            server.sql(f"create database {name}")
        return name

    def create_template(self, binary: Path) -> None:
        """Creates `distributed`, which `harness.database` copies."""
        subprocess.run([binary, "migrate", "distribute", "--shards", "4"],
                       env={"POSTRIDER_STORAGE__URL": self.coordinator.url},
                       stdout=subprocess.DEVNULL, check=True)
        for server in self.servers:
            for statement in (
                    "alter database postgres allow_connections false",
                    "select pg_terminate_backend(pid) from pg_stat_activity "
                    "where datname = 'postgres' "
                    "and backend_type = 'client backend'",
                    "create database distributed template postgres",
                    "drop database postgres with (force)",
                    "create database postgres"):
                server.sql(statement, database="template1")

    def add_citus(self, database: str) -> None:
        """Makes a cluster of a database that every server has."""
        for server in self.servers:
            server.sql("create extension citus", database=database)
        self.coordinator.sql(
            "select citus_set_coordinator_host('127.0.0.1', %s)",
            self.coordinator.port, database=database)
        for worker in self.workers:
            self.coordinator.sql("select citus_add_node('127.0.0.1', %s)",
                                 worker.port, database=database)
