"""A private MariaDB server with durable commits and an empty database `app`.

    with MariaDB() as server:
        server.sql("create table outbox (id int)")
        server.kill()
        server.start()
"""
from contextlib import closing
from typing import Any

import pymysql

from private_server import PrivateServer


class MariaDB(PrivateServer):
    """`url` is that of root, who has no password."""

    def __init__(self, *options: str) -> None:
        """`options` are arguments of mariadbd."""
        super().__init__()
        self.socket = self.folder / "mariadb.sock"
        self.options = [
            "--no-defaults", f"--datadir={self.folder}/data",
            f"--tmpdir={self.folder}", "--innodb-log-file-size=32M",
            "--character-set-server=utf8mb4"]
        self.extra_options = options
        self.url = self.url_of("app")

    def url_of(self, database: str, login: str = "root") -> str:
        return f"mysql://{login}@127.0.0.1:{self.port}/{database}"

    def connect(self, database: str | None = "app") -> Any:
        """A connection with autocommit, in UTC."""
        return pymysql.connect(
            host="127.0.0.1", port=self.port, user="root", database=database,
            charset="utf8mb4", autocommit=True,
            init_command="set time_zone = '+00:00'")

    def sql(self, statement: str, *values: Any,
            database: str | None = "app") -> list[Any]:
        with closing(self.connect(database)) as connection:
            cursor = connection.cursor()
            # The server's default can be READ UNCOMMITTED.
            cursor.execute("set transaction isolation level repeatable read")
            cursor.execute(statement, values or None)
            return list(cursor.fetchall())

    def install(self) -> None:
        self.run(["mariadb-install-db", *self.options, "--skip-test-db",
                  "--auth-root-authentication-method=normal", "--force",
                  "--skip-name-resolve"])

    def command(self) -> list[str]:
        return ["/usr/sbin/mariadbd", *self.options, f"--port={self.port}",
                "--bind-address=127.0.0.1", f"--socket={self.socket}",
                "--skip-name-resolve", *self.extra_options]

    def is_ready(self) -> bool:
        try:
            self.sql("create database if not exists app", database=None)
        except pymysql.OperationalError:
            return False
        return True
