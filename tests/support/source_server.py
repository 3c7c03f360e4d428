"""A private PostgreSQL server for the tables that a source reads."""
from pathlib import Path
from typing import Any

from harness import sessions, sql
from postgres_server import PROGRAMS, PostgresServer


class SourceServer(PostgresServer):
    """Queries of `url` reuse a connection, and commits are not flushed."""

    def __init__(self, *settings: str, programs: Path = PROGRAMS) -> None:
        super().__init__("fsync=off", *settings, programs=programs)
        sessions.keep(self.url)

    def sql(self, statement: str, *values: Any,
            database: str = "postgres") -> list[Any]:
        return sql(self.url_of(database), statement, *values)

    def __exit__(self, *details: Any) -> None:
        sessions.forget(self.url)
        super().__exit__(*details)
