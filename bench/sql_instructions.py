"""Counts the instructions of PostgreSQL's backend per published event.

A single-user backend runs under Callgrind, on a temporary cluster with this
checkout's migrations. Each call is a transaction of its own.
"""

import json
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

POSTGRES = Path("/usr/lib/postgresql/15/bin")
MIGRATIONS = Path(__file__).resolve().parents[1] / "store/migrations"
USER = "postgres" if os.geteuid() == 0 else None
PAYLOAD = json.dumps({"data": "0123456789" * 100})
BATCH, SMALL_BATCH = 32, 16
# PostgreSQL plans a statement five times before it keeps a generic plan.
WARM_UP_CALLS, CALLS = 7, 5
# Callgrind writes a numbered file with its counts at each call of this.
MARKER = "pg_backend_pid"

SCHEMA = "create schema postrider; create table postrider.migration ()"
TENANTS = f"""
insert into postrider.tenant select generate_series(1, {BATCH});
insert into postrider.endpoint (public_id, tenant, partition, url)
select gen_random_uuid(), n, n, 'https://example.com/'
from generate_series(1, {BATCH}) as n;
insert into postrider.subscription
select tenant, 'order.*', id from postrider.endpoint;
select postrider.make_partition(parent, postrider.utc_day() + ahead)
from unnest(array['event', 'attempt']) as parent,
     generate_series(0, 1) as ahead"""


def each(value: str) -> str:
    return "'{" + ",".join([value] * SMALL_BATCH) + "}'"


PLACES = "'{" + ",".join(map(str, range(1, SMALL_BATCH + 1))) + "}'"
SMALL_BATCH_EVENTS = f"""
    {PLACES}, {each("order.paid")}, null,
    array_fill('{PAYLOAD}'::bytea, '{{{SMALL_BATCH}}}'),
    array_fill($1, '{{{SMALL_BATCH}}}'), {each("fingerprint")},
    {"null, " * 8} true"""

# The events per call, and a statement that takes an idempotency key.
Statements = dict[str, tuple[int, str]]
STATEMENTS = {
    "publish": (1, f"""
        select from postrider.publish('1', 'order.paid', '{PAYLOAD}', $1)"""),
    "group_commit": (BATCH, f"""
        select from postrider.ingest_events(
          array(select generate_series(1, {BATCH})::text),
          array_fill('order.paid'::text, '{{{BATCH}}}'), null,
          array_fill('{PAYLOAD}'::bytea, '{{{BATCH}}}'),
          array_fill($1, '{{{BATCH}}}'),
          array_fill('fingerprint'::bytea, '{{{BATCH}}}'),
          tell => true)"""),
    "cached_routes": (SMALL_BATCH, f"""
        select from postrider.ingest_events({SMALL_BATCH_EVENTS},
          routes => postrider.complete_routes(
            {PLACES}, {each("order.paid")}, null, null, {BATCH}, null, null,
            null, {PLACES}, {PLACES}, {PLACES}, null, {each("96h")},
            {each("queued")}))"""),
}
# For comparison with `cached_routes`, on the schema of that release.
RELEASED_SCHEMA = 131
RELEASED_STATEMENTS = {
    "ingest_of_0_3_0": (
        SMALL_BATCH, f"select from postrider.ingest({SMALL_BATCH_EVENTS})"),
}


def counted_commands(statements: Statements) -> Iterator[str]:
    for name, (_, statement) in statements.items():
        yield f"prepare {name}(text) as {statement}"
        for stage, calls in enumerate((WARM_UP_CALLS, CALLS)):
            for call in range(calls):
                yield f"execute {name}('{name}-{stage}-{call}')"
            yield f"select {MARKER}()"


def count_sql(environment: dict[str, str]) -> dict[str, float]:
    migrations = sorted(MIGRATIONS.glob("*.sql"))
    released = [path for path in migrations
                if int(path.name[:4]) <= RELEASED_SCHEMA]
    return (count_on(migrations, STATEMENTS, environment)
            | count_on(released, RELEASED_STATEMENTS, environment))


def count_on(migrations: list[Path], statements: Statements,
             environment: dict[str, str]) -> dict[str, float]:
    with tempfile.TemporaryDirectory(prefix="postrider-count-") as folder:
        if USER:
            shutil.chown(folder, USER)

        def run(command: list[str], *texts: str) -> None:
            # With -j, a semicolon and an empty line end a transaction.
            script = "".join(re.sub(r"\n+", "\n", text) + ";\n\n"
                             for text in texts)
            done = subprocess.run(command, input=script, cwd=folder, user=USER,
                                  env=environment, capture_output=True,
                                  encoding="utf-8", check=False)
            if done.returncode != 0:
                raise SystemExit(f"{command[0]} failed:\n{done.stderr[:2000]}")

        backend = [f"{POSTGRES}/postgres", "--single", "-D", "data", "-j", "-F",
                   "-c", "exit_on_error=on", "postgres"]
        run([f"{POSTGRES}/initdb", "--no-sync", "--encoding=UTF8",
             "--locale=C.UTF-8", "data"])
        run(backend, SCHEMA, *(path.read_text("utf-8") for path in migrations),
            TENANTS)
        run(["valgrind", "--tool=callgrind", "--vgdb=no",
             "--callgrind-out-file=counts", f"--dump-before={MARKER}",
             *backend], *counted_commands(statements))
        counts = {}
        for place, (name, (events, _)) in enumerate(statements.items(), 1):
            profile = Path(folder, f"counts.{2 * place}").read_text("utf-8")
            total = int(profile.rpartition("totals:")[2])
            counts[name] = round(total / (CALLS * events), 1)
        return counts
