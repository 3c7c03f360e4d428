"""Temporary databases, nodes and webhook receivers.

POSTRIDER_BINARY is the program to run; POSTRIDER_TEST_PG is a superuser URL.
On Citus, POSTRIDER_TEST_CITUS_WORKERS has the URLs of its workers.
"""
import http.client
import http.server
import json
import os
import re
import ssl
import subprocess
import tempfile
import threading
import time
import traceback
import uuid
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, closing, contextmanager
from dataclasses import dataclass
from email.message import Message
from pathlib import Path
from typing import Any

import psycopg2.errors

from session_cache import SessionCache

BINARY = os.environ["POSTRIDER_BINARY"]
CLUSTER = os.environ["POSTRIDER_TEST_PG"]
CITUS_WORKERS = os.environ.get("POSTRIDER_TEST_CITUS_WORKERS", "").split()
RELEASE = Path(__file__).resolve().parents[1] / "compatibility/release"
API_KEY = RELEASE / "test-only-api.key"
MASTER_KEY = RELEASE / "test-only-master.key"
# One self-signed certificate serves as CA, server and client certificate.
TLS_CERT = RELEASE / "test-only-tls.crt"
TLS_KEY = RELEASE / "test-only-tls.key"
TIMEOUT = 60

sessions = SessionCache()
sessions.keep(CLUSTER)


class PollTimeout(AssertionError):
    pass


def poll(condition: Callable[[], Any],
         describe: Callable[[], object] = str) -> Any:
    """Returns the condition's first true result.

    After TIMEOUT seconds it raises PollTimeout, with what `describe` returns.
    """
    began = checked = time.monotonic()
    while not (result := condition()):
        now = time.monotonic()
        if now - began >= TIMEOUT:
            caller = traceback.extract_stack(limit=2)[0]
            code = getattr(condition, "__code__", None)
            place = (f"{code.co_filename}:{code.co_firstlineno}" if code
                     else f"{caller.filename}:{caller.lineno}")
            raise PollTimeout(f"the condition at {place} is still {result!r} "
                              f"after {TIMEOUT} s\n{describe()}".rstrip())
        # A long wait, or an expensive condition, is checked less often.
        time.sleep(min(max(0.01, (now - began) / 5, (now - checked) * 3), 0.25))
        checked = time.monotonic()
    return result


def poll_equal(read: Callable[[], Any], expected: Any) -> None:
    """Waits until `read` returns `expected`."""
    poll(lambda: read() == expected,
         lambda: f"expected {expected!r}\n but got {read()!r}")


def sql(url: str, statement: str, *values: Any) -> list[Any]:
    """Runs a statement as if in a new session, and returns its rows.

    The connection is reused for CLUSTER and for the URLs from `database`.
    Other servers get a new one, since tests stop, copy and proxy them.
    """
    with sessions.cursor(url) as cursor:
        cursor.execute(statement, values or None)
        return cursor.fetchall() if cursor.description is not None else []


def url_of(name: str) -> str:
    return f"{CLUSTER}{'&' if '?' in CLUSTER else '?'}dbname={name}"


@contextmanager
def database(template: str = "") -> Iterator[str]:
    """Yields the URL of an empty database; on Citus, of a distributed one."""
    name = f"test_{uuid.uuid4().hex}"
    template = template or ("distributed" if CITUS_WORKERS else "template0")
    # A template must have no connections.
    sessions.forget(url_of(template))
    for server in [*CITUS_WORKERS, CLUSTER]:
        # `strategy file_copy` saves little in memory and is slower on a disk.
        sql(server, f"create database {name} template {template}")
    sessions.keep(url_of(name))
    try:
        yield url_of(name)
    finally:
        sessions.forget(url_of(name))
        for server in [CLUSTER, *CITUS_WORKERS]:
            # Otherwise another server of a Citus cluster can connect again.
            sql(server, f"alter database {name} allow_connections false")
            drop = f"drop database {name} with (force)"
            try:
                sql(server, drop)
            except psycopg2.errors.ObjectInUse:
                # Citus's daemon cannot exit while it waits for the drop's lock.
                sql(server, drop)


def name_of(db: str) -> str:
    return str(sql(db, "select current_database()")[0][0])


def servers_of(db: str) -> list[str]:
    """The database's URL, and then its URL on each Citus worker."""
    name = name_of(db)
    return [db, *(f"{worker}&dbname={name}" for worker in CITUS_WORKERS)]


def migrated_template() -> str:
    """Names a database that BINARY has migrated, and that no node has served.

    The first test that needs it creates it, once for each build of BINARY.
    """
    if CITUS_WORKERS:
        return "distributed"
    build = os.stat(BINARY)
    name = f"template_{build.st_size}_{build.st_mtime_ns}"
    with closing(psycopg2.connect(CLUSTER)) as connection:
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute("select pg_advisory_lock(1)")
        cursor.execute("select from pg_database "
                       "where datname = %s and datistemplate", (name,))
        if not cursor.rowcount:
            cursor.execute(f"drop database if exists {name} with (force)")
            cursor.execute(f"create database {name} template template0")
            postrider("migrate", "up", db=url_of(name))
            cursor.execute(f"alter database {name} "
                           "is_template true allow_connections false")
    return name


def migrated_database() -> AbstractContextManager[str]:
    """Like `database` followed by `migrate up`, but much faster."""
    return database(migrated_template())


def environment(db: str = "") -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items()
                 if not name.startswith("POSTRIDER_")}
    return inherited | ({"POSTRIDER_STORAGE__URL": db} if db else {})


def postrider(*arguments: str, db: str = "") -> str:
    return subprocess.check_output([BINARY, *arguments], env=environment(db),
                                   encoding="utf-8", timeout=TIMEOUT)


@dataclass
class Response:
    status: int
    headers: Message
    body: bytes

    def json(self) -> Any:
        return json.loads(self.body) if self.body else None


@dataclass
class Client:
    port: int
    log: Path | None = None
    process: subprocess.Popen[bytes] | None = None

    def kill(self) -> None:
        """Ends the node with SIGKILL."""
        assert self.process
        self.process.kill()
        self.process.wait()
        self.process = None

    def request(self, method: str, path: str, body: Any = None, key: str = "",
                idempotency_key: str = "") -> Response:
        key = key or API_KEY.read_text().strip()
        headers = {"Authorization": f"Bearer {key}"}
        if idempotency_key:
            headers["Idempotency-Key"] = idempotency_key
        if body is not None:
            headers["Content-Type"] = "application/json"
            body = json.dumps(body)
        with closing(http.client.HTTPConnection(
                "127.0.0.1", self.port, timeout=TIMEOUT)) as connection:
            connection.request(method, path, body, headers)
            response = connection.getresponse()
            return Response(response.status, response.headers, response.read())

    def call(self, method: str, path: str, body: Any = None,
             **options: str) -> Any:
        """Returns the JSON response to a request that must succeed."""
        response = self.request(method, path, body, **options)
        assert response.status < 300, f"{method} {path}: {response.body!r}"
        return response.json()

    def only_delivery(self, event: str) -> str:
        """Returns the path of the event's only delivery.

        On Citus a list can miss or repeat a delivery that is changing state
        (docs/citus.md), so there it is read until it has one row.
        """
        rows: list[Any] = []

        def has_one_row() -> bool:
            rows[:] = self.call("GET", f"/v1/deliveries?event={event}")["data"]
            return len(rows) == 1

        if CITUS_WORKERS:
            poll(has_one_row, lambda: rows)
        else:
            assert has_one_row(), rows
        return f"/v1/deliveries/{rows[0]['id']}"


@contextmanager
def node(db: str, *settings: str,
         **variables: str) -> Iterator[tuple[Client, Client]]:
    """Runs a node and yields clients for its API and admin listeners.

    `variables` are added to its environment.
    """
    command = [BINARY, "serve"]
    for setting in (
            "api.listen=127.0.0.1:0", "admin.listen=127.0.0.1:0",
            "node.name=compatibility", "node.threads=1",
            "guard.allow=127.0.0.1/32", "http.connect_timeout=15s",
            f"http.ca_file={TLS_CERT}", f"api.key_file={API_KEY}",
            f"storage.secret_key_file={MASTER_KEY}",
            # The dump is older than every default retention period.
            "retention.events=0s", "retention.attempts=0s", "retention.keys=0s",
            "retention.dead_letters=0s", "retention.audit_log=0s", *settings):
        command += ["--set", setting]
    with serving(command, environment(db) | variables) as clients:
        yield clients


@contextmanager
def serving(command: list[Any],
            variables: dict[str, str]) -> Iterator[tuple[Client, Client]]:
    """Like `node`, for any `serve` command line."""
    with tempfile.NamedTemporaryFile() as output, subprocess.Popen(
            command, env=variables, stdout=output, stderr=output) as process:
        log = Path(output.name)

        def find_ports() -> re.Match[str] | None:
            assert process.poll() is None, "the node exited during startup"
            return re.search(r'(?i)"msg":"[^"]*api\D+(\d+)\D+admin\D+(\d+)\D',
                             log.read_text())

        try:
            api, admin = (Client(int(port), log, process)
                          for port in poll(find_ports).groups())
            poll(lambda: admin.request("GET", "/readyz").status == 200)
            yield api, admin
            if api.process:
                process.terminate()
                assert process.wait(TIMEOUT) == 0, "the node exited uncleanly"
        except BaseException:
            process.kill()
            # The cause comes first, in case the output is cut short.
            print(traceback.format_exc(), log.read_text(), sep="\n")
            raise


@dataclass
class Webhook:
    path: str
    headers: Message
    body: bytes
    has_certificate: bool


@contextmanager
def receiver(statuses: dict[str, int]) -> Iterator[tuple[str, list[Webhook]]]:
    """Yields an HTTPS origin and the requests it has received.

    `statuses` maps paths to response codes; the default is 204.
    """
    received: list[Webhook] = []

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            received.append(Webhook(self.path, self.headers, body,
                                    bool(self.connection.getpeercert())))
            self.send_response_only(statuses.get(self.path, 204))
            self.send_header("Content-Length", "0")
            self.send_header("Connection", "close")
            self.end_headers()

    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=TLS_CERT)
    tls.load_cert_chain(TLS_CERT, TLS_KEY)
    tls.verify_mode = ssl.CERT_OPTIONAL
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.socket.listen(64)
        server.socket = tls.wrap_socket(server.socket, server_side=True,
                                        do_handshake_on_connect=False)
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield f"https://127.0.0.1:{server.server_port}", received
        finally:
            server.shutdown()
