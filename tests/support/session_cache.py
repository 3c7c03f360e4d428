"""Reuses PostgreSQL connections without carrying over their session state."""
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from typing import Any

import psycopg2

# What the server reads only when a session starts.
STARTUP_STATE = """
    select datallowconn, array(
             select setconfig::text from pg_catalog.pg_db_role_setting
             where setdatabase in (0, d.oid)
               and setrole in (0, session_user::text::regrole::oid)
             order by setdatabase, setrole)
    from pg_catalog.pg_database d where datname = current_database()"""


def connect(url: str) -> Any:
    connection = psycopg2.connect(url, client_encoding="UTF8")
    connection.autocommit = True
    return connection


class Session:
    def __init__(self, url: str) -> None:
        self.connection = connect(url)
        self.started_with = self.startup_state()

    def startup_state(self) -> Any:
        cursor = self.connection.cursor()
        cursor.execute(STARTUP_STATE)
        return cursor.fetchone()

    def is_current(self) -> bool:
        """Whether it is alive, and has the settings that a new one would."""
        with suppress(psycopg2.Error):
            return bool(self.startup_state() == self.started_with)
        return False

    def reset(self) -> bool:
        """Does what a disconnection would. Fails inside a transaction."""
        with suppress(psycopg2.Error):
            cursor = self.connection.cursor()
            cursor.execute("discard all")
            cursor.execute("select pg_catalog.pg_stat_force_next_flush()")
            return True
        return False


class SessionCache:
    """Holds at most one idle connection for each URL passed to `keep`.

    So a query of pg_stat_activity finds no idle one in its own database.
    """

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.idle: dict[str, Session | None] = {}

    def keep(self, url: str) -> None:
        with self.lock:
            self.idle.setdefault(url, None)

    def forget(self, url: str) -> None:
        with self.lock:
            session = self.idle.pop(url, None)
        if session:
            session.connection.close()

    def exchange(self, url: str, session: Session | None) -> Session | None:
        """Stores `session` if the URL is kept, and returns the spare one."""
        with self.lock:
            if url in self.idle:
                session, self.idle[url] = self.idle[url], session
        return session

    @contextmanager
    def cursor(self, url: str) -> Iterator[Any]:
        if url not in self.idle:
            with closing(connect(url)) as connection:
                yield connection.cursor()
            return
        session = self.exchange(url, None)
        if session and not session.is_current():
            session.connection.close()
            session = None
        session = session or Session(url)
        try:
            yield session.connection.cursor()
        finally:
            spare = self.exchange(url, session) if session.reset() else session
            if spare:
                spare.connection.close()
