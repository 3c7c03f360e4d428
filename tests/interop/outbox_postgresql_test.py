"""Polled outbox tables on PostgreSQL 18."""
import sys
import unittest
from functools import partial

from postgres_server import PostgresServer
from svix_sdk import ROOT, TOOLS, skip

sys.path.append(str(ROOT / "tests/sources"))

import layouts_test  # noqa: E402
import postgresql_schema_test  # noqa: E402
import postgresql_table_test  # noqa: E402

PROGRAMS = TOOLS / "postgresql/bin"
Layouts = layouts_test.OnPostgresql
Schema = postgresql_schema_test.Schema
Table = postgresql_table_test.Table

if __name__ == "__main__":
    if not PROGRAMS.exists():
        skip(f"{PROGRAMS} is missing; tests/run --interop installs it")
    for module in layouts_test, postgresql_schema_test, postgresql_table_test:
        module.PostgresServer = partial(PostgresServer, programs=PROGRAMS)
    unittest.main()
