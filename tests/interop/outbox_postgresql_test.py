"""Polled outbox tables on PostgreSQL 18."""
import sys
import unittest
from functools import partial

from source_server import SourceServer
from svix_sdk import ROOT, TOOLS, skip

sys.path.append(str(ROOT / "tests/sources"))

import layouts_test  # noqa: E402
import postgresql_pooler_test  # noqa: E402
import postgresql_schema_test  # noqa: E402
import postgresql_table_test  # noqa: E402
import symfony_test  # noqa: E402

PROGRAMS = TOOLS / "postgresql/bin"
Layouts = layouts_test.OnPostgresql
Pooler = postgresql_pooler_test.Pooler
Schema = postgresql_schema_test.Schema
Symfony = symfony_test.OnPostgresql
Table = postgresql_table_test.Table

if __name__ == "__main__":
    if not PROGRAMS.exists():
        skip(f"{PROGRAMS} is missing; tests/run --interop installs it")
    for module in (layouts_test, postgresql_schema_test, postgresql_table_test,
                   postgresql_pooler_test, symfony_test):
        module.SourceServer = partial(SourceServer, programs=PROGRAMS)
    unittest.main()
