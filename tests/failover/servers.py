"""PostgreSQL servers that can be copied, crashed and promoted.

Postrider's role owns the database, is no superuser, and by default may not
call pg_control_system(), as on some managed services.
"""
import atexit
import os
import shutil
import signal
import subprocess
import tempfile
from functools import cache
from pathlib import Path

import psycopg2

from harness import poll, postrider, sql
from postgres_server import PROGRAMS
from procedures import commands, shell

USER = "postgres" if os.getuid() == 0 else None


def url(*folders, user="postrider"):
    return f"host={','.join(map(str, folders))} user={user} dbname=app"


class Postgres:
    """A server in a temporary folder, which `at_end` is told to remove."""

    def __init__(self, at_end):
        self.folder = Path(tempfile.mkdtemp())
        self.admin = url(self.folder, user="postgres")
        self.process = None
        at_end(shutil.rmtree, self.folder)
        at_end(self.crash)
        if USER:
            shutil.chown(self.folder, USER)

    def run(self, *command):
        subprocess.run(command, cwd=self.folder, user=USER, check=True,
                       stdout=subprocess.DEVNULL)

    def sql(self, statement, *values):
        return sql(self.admin, statement, *values)

    def value(self, statement, *values):
        return self.sql(statement, *values)[0][0]

    def start(self, database="app"):
        path = self.folder / "log"
        with path.open("a") as log:
            self.process = subprocess.Popen(
                [PROGRAMS / "postgres", "-D", "data", "-k", self.folder, "-F",
                 "--listen_addresses=", "--wal_keep_size=64MB",
                 "--shared_buffers=32MB", "--wal_retrieve_retry_interval=50ms"],
                cwd=self.folder, user=USER, stdout=log, stderr=log)

        def accepts():
            assert self.process.poll() is None, path.read_text()
            try:
                return sql(f"{self.admin} dbname={database}", "select 1")
            except psycopg2.OperationalError:
                return False

        assert poll(accepts)
        return self

    def stop(self, how=signal.SIGINT):
        if self.process:
            self.process.send_signal(how)
            self.process.wait()
            self.process = None

    def crash(self):
        self.stop(signal.SIGQUIT)

    def configure(self, name, value):
        self.sql(f"alter system set {name} = %s", value)
        self.sql("select pg_reload_conf()")

    def promote(self):
        assert self.value("select pg_promote()")


@cache
def migrated(reveals_cluster, cluster):
    """A stopped server to copy. Each set of arguments is another cluster."""
    server = Postgres(atexit.register)
    server.run(PROGRAMS / "initdb", "data", "--username=postgres",
               "--auth=trust", "--encoding=UTF8", "--locale=C", "--no-sync",
               "--wal-segsize=1")
    server.start("postgres")
    for statement in ("create role postrider_producer",
                      "create role postrider login",
                      "create database app owner postrider"):
        sql(server.admin + " dbname=postgres", statement)
    if not reveals_cluster:
        server.sql("revoke all on function pg_control_system() from public")
    postrider("migrate", "up", db=url(server.folder))
    # They would be most of the files of each copy.
    for name in "postgres", "template0", "template1":
        server.sql(f"alter database {name} is_template false")
        server.sql(f"drop database {name}")
    server.stop()
    return server


class Server(Postgres):
    """Stopped until `start`. Without `copy_of` it is a newly migrated one.

    Those with the same options have the same system identifier.
    """

    def __init__(self, case, copy_of=None, reveals_cluster=False,
                 cluster="usual"):
        super().__init__(case.addCleanup)
        original = copy_of or migrated(reveals_cluster, cluster)
        self.run("cp", "-a", original.folder / "data", "data")

    def follow_manual(self, heading, folder, **variables):
        shell(*commands("backup.md", heading), folder, PGHOST=str(self.folder),
              PGUSER="postgres", **variables)

    def dump(self):
        self.follow_manual("Backup", self.folder)

    def restore(self, dump_of=None):
        """Replaces the schema in one transaction; connections stay open.

        The drop can deadlock with others, who must be the ones to give up.
        """
        self.follow_manual("Into the same database", (dump_of or self).folder,
                           PGOPTIONS="-c deadlock_timeout=2min")


class Pair:
    """A primary and its standby, and `address`, a link that can move."""

    def __init__(self, case, synchronous=False, **options):
        self.primary = Server(case, **options)
        self.standby = Server(case, self.primary)
        self.standby.run("touch", "data/standby.signal")
        self.primary.start()
        self.standby.start().configure(
            "primary_conninfo", f"host={self.primary.folder} user=postgres")
        assert poll(lambda: self.primary.sql(
            "select from pg_stat_replication where state = 'streaming'"))
        if synchronous:
            self.primary.configure("synchronous_standby_names", "*")
            assert poll(lambda: self.primary.sql(
                "select from pg_stat_replication where sync_state = 'sync'"))
        self.host_list = url(self.primary.folder, self.standby.folder)
        self.link = self.primary.folder / "address"
        self.address = url(self.link)
        self.point_at(self.primary)

    def point_at(self, server):
        new = self.link.with_name("new")
        new.symlink_to(server.folder)
        new.rename(self.link)
        self.current = server

    def catch_up(self):
        position = self.primary.value("select pg_current_wal_flush_lsn()")
        # WAL that came with the copy does not count as received.
        assert poll(lambda: self.standby.value(
            """select greatest(pg_last_wal_receive_lsn(),
                               pg_last_wal_replay_lsn()) >= %s""", position))

    def cut(self):
        """The standby gets no later write, and will draw the same numbers."""
        # A sequence logs 32 values ahead, which a promoted standby skips.
        for (name,) in self.primary.sql("""
                select oid::regclass::text from pg_class
                where relkind = 'S'"""):
            self.primary.sql(f"""select nextval('{name}')
                from generate_series(1, (select log_cnt from {name}))""")
        self.catch_up()
        self.standby.configure("primary_conninfo", "")
        assert poll(lambda: not self.primary.sql("table pg_stat_replication"))

    def fail_over(self):
        self.primary.crash()
        self.standby.promote()
        self.point_at(self.standby)
