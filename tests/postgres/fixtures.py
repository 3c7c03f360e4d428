"""Private clusters, PgBouncer, open transactions and sample data."""
import hashlib
import os
import shutil
import signal
import subprocess
import tempfile
from contextlib import closing, contextmanager
from pathlib import Path

import psycopg2
from psycopg2.extensions import make_dsn

from harness import (BINARY, CLUSTER, TIMEOUT, database, environment,
                     migrated_database, poll, postrider, sql)

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = max(Path("/usr/lib/postgresql").glob("*/bin"),
               key=lambda path: float(path.parent.name))
# Neither PostgreSQL nor PgBouncer runs as root.
SERVER_USER = "postgres" if os.getuid() == 0 else None
PUBLISH = "select from postrider.publish('acme', 'a.b', '{}'::text)"
EVENT = {"tenant": "acme", "type": "a.b", "payload": {"path": "C:\\tëmp"}}


def endpoint(url):
    return {"tenant": "acme", "url": url, "types": ["*"]}


def value(db, statement, *values):
    return sql(db, statement, *values)[0][0]


def run(*arguments, db):
    """Runs postrider; returns its exit code and all its output."""
    result = subprocess.run(
        [BINARY, *arguments], env=environment(db), encoding="utf-8",
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=TIMEOUT)
    return result.returncode, result.stdout


def metric(admin, series):
    """The value of a series, or 0 while it is absent."""
    for line in admin.request("GET", "/metrics").body.decode().splitlines():
        if line.startswith(series + " "):
            return float(line.split()[-1])
    return 0


def add_tenant(db):
    sql(db, "insert into postrider.tenant (id) values ('acme')")
    return db


def install(db):
    postrider("migrate", "up", db=db)
    return add_tenant(db)


def install_schema(db, version):
    """Like `install`, as a release with so many migrations did it."""
    script = ["""create schema postrider;
        create table postrider.migration (
          number int primary key, name text not null, checksum text not null,
          applied_at timestamptz not null default now())"""]
    files = sorted(ROOT.glob("store/migrations/*.sql"))[:version]
    for number, path in enumerate(files, 1):
        checksum = hashlib.sha256(path.read_bytes()).hexdigest()
        script += [path.read_text("utf-8"),
                   "insert into postrider.migration "
                   f"values ({number}, '{path.stem}', '{checksum}')"]
    sql(db, ";\n".join(script))
    sql(db, "select postrider.make_partitions(1)")
    return add_tenant(db)


@contextmanager
def installed():
    """Yields a migrated database with the tenant acme."""
    with migrated_database() as db:
        yield add_tenant(db)


@contextmanager
def owned_database():
    """Yields a database's URL for the superuser and for its ordinary owner."""
    role = f"owner_{os.urandom(8).hex()}"
    sql(CLUSTER, f"create role {role} login createrole")
    try:
        with database() as db:
            name = value(db, "select current_database()")
            sql(db, f"alter database {name} owner to {role}")
            yield db, make_dsn(db, user=role)
    finally:
        sql(CLUSTER, f"drop role {role}")


def transaction(db, statement, name="report"):
    """Runs a statement and keeps its locks and snapshot until `close()`."""
    connection = psycopg2.connect(db, application_name=name)
    connection.set_session(isolation_level="repeatable read")
    connection.cursor().execute(statement)
    return connection


@contextmanager
def server_folder():
    with tempfile.TemporaryDirectory() as folder:
        if SERVER_USER:
            shutil.chown(folder, SERVER_USER)
        yield Path(folder)


@contextmanager
def server(command, folder, url, stop):
    log = folder / "log"
    with log.open("w") as output, subprocess.Popen(
            command, cwd=folder, user=SERVER_USER, stdout=output,
            stderr=output) as process:
        def accepts():
            assert process.poll() is None, log.read_text()
            try:
                return sql(url, "select 1")
            except psycopg2.OperationalError:
                return False

        try:
            poll(accepts, log.read_text)
            yield url
        finally:
            process.send_signal(stop)


def postgres(folder):
    """Runs the cluster in `folder/data` and yields its superuser URL."""
    return server([PROGRAMS / "postgres", "-D", "data", "-k", folder,
                   "--listen_addresses=", "--wal_level=logical", "--fsync=off"],
                  folder, f"host={folder} user=postgres dbname=postgres",
                  signal.SIGQUIT)


@contextmanager
def cluster():
    """Yields the superuser URL of a new cluster with logical replication."""
    with server_folder() as folder:
        subprocess.check_output(
            [PROGRAMS / "initdb", "data", "--username=postgres", "--auth=trust",
             "--encoding=UTF8", "--locale=C", "--no-sync"],
            cwd=folder, user=SERVER_USER)
        with postgres(folder) as url:
            yield url


@contextmanager
def pgbouncer(db, mode, size, round_robin=False, clients=100):
    """Yields a URL that reaches `db` through PgBouncer."""
    with closing(psycopg2.connect(db)) as direct:
        info = direct.info
        target = (f"host={info.host} port={info.port} dbname={info.dbname} "
                  f"user={info.user}")
    with server_folder() as folder:
        # The server's user may be unable to enter the source tree.
        program = shutil.copy(
            shutil.which("pgbouncer") or ROOT / "build/tools/pgbouncer", folder)
        (folder / "pool.ini").write_text("\n".join([
            "[databases]", f"app = {target}", "[pgbouncer]", "auth_type = any",
            f"unix_socket_dir = {folder}", f"pool_mode = {mode}",
            f"default_pool_size = {size}", f"max_client_conn = {clients}",
            f"server_round_robin = {int(round_robin)}", ""]))
        with server([program, "pool.ini"], folder,
                    f"postgresql:///app?host={folder}&port=6432&user=app",
                    signal.SIGKILL) as url:
            yield url
