"""Runs a statement in the caller's transaction, without importing a driver."""
from collections.abc import Sequence
from dataclasses import dataclass
from importlib import import_module
from typing import Any

from .errors import TransactionError

_IDLE = 0  # libpq's PQTRANS_IDLE


@dataclass(frozen=True)
class Statement:
    """Returns one row. Each `?` is a value, which is bound as text."""

    sql: str
    values: Sequence[str | None]

    def text(self, placeholder: str) -> str:
        first, *rest = self.sql.split("?")
        return first + "".join(
            f"cast({placeholder.format(number)} as text){part}"
            for number, part in enumerate(rest, 1))


def _is(tx: object, package: str, *names: str) -> bool:
    return any(base.__module__.partition(".")[0] == package
               and base.__name__ in names for base in type(tx).__mro__)


def _require(is_open: bool, remedy: str) -> None:
    if not is_open:
        raise TransactionError(f"no transaction is open: {remedy}")


def _require_psycopg(connection: Any) -> None:
    # Without autocommit, the driver begins one at the first statement.
    _require(not connection.autocommit
             or connection.info.transaction_status != _IDLE,
             "begin one, or turn autocommit off")


def _unsupported(tx: object) -> TransactionError:
    return TransactionError(
        f"cannot use {type(tx).__name__}: pass the connection or session of "
        "an open transaction, not a cursor, pool or engine; an asynchronous "
        "one needs the _async functions, which take no other")


def _run_sqlalchemy(tx: Any, statement: Statement) -> Any:
    # Otherwise closing the connection would roll the statement back.
    _require(tx.in_transaction(), "call begin() first")
    if _is(tx, "sqlalchemy", "Session"):
        tx = tx.connection()
    _require(not tx.connection.autocommit, "the isolation level is AUTOCOMMIT")
    return tx.execute(
        import_module("sqlalchemy").text(statement.text(":p{}")),
        {f"p{n}": value for n, value in enumerate(statement.values, 1)}).one()


def run(tx: Any, statement: Statement) -> Any:
    if _is(tx, "sqlalchemy", "scoped_session"):
        tx = tx()
    if _is(tx, "sqlalchemy", "Connection", "Session"):
        return _run_sqlalchemy(tx, statement)
    if _is(tx, "django", "ConnectionProxy", "BaseDatabaseWrapper"):
        _require(not tx.get_autocommit(), "use transaction.atomic()")
        cursor = tx.cursor()
    elif _is(tx, "psycopg", "Connection"):
        _require_psycopg(tx)
        cursor = import_module("psycopg").Cursor(
            tx, row_factory=import_module("psycopg.rows").tuple_row)
    elif _is(tx, "psycopg2", "connection"):
        _require_psycopg(tx)
        cursor = import_module("psycopg2.extensions").cursor(tx)
    else:
        raise _unsupported(tx)
    with cursor:
        cursor.execute(statement.text("%s"), statement.values)
        return cursor.fetchone()


async def run_async(tx: Any, statement: Statement) -> Any:
    if _is(tx, "sqlalchemy", "async_scoped_session"):
        tx = tx()
    if _is(tx, "sqlalchemy", "AsyncConnection", "AsyncSession"):
        return await tx.run_sync(_run_sqlalchemy, statement)
    if _is(tx, "asyncpg", "Connection", "PoolConnectionProxy"):
        _require(tx.is_in_transaction(), "use connection.transaction()")
        return await tx.fetchrow(statement.text("${}"), *statement.values)
    if not _is(tx, "psycopg", "AsyncConnection"):
        raise _unsupported(tx)
    _require_psycopg(tx)
    async with import_module("psycopg").AsyncCursor(
            tx, row_factory=import_module("psycopg.rows").tuple_row) as cursor:
        await cursor.execute(statement.text("%s"), statement.values)
        return await cursor.fetchone()
