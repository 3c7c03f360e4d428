"""A test case with an application's outbox table and nodes that relay it."""
import json
import re
import signal
import subprocess
import tempfile
import unittest
from contextlib import ExitStack
from functools import cached_property
from pathlib import Path
from typing import Any

import harness
from harness import poll, sql
from postgres_server import PROGRAMS
from source_server import SourceServer

OUTBOX = """create table outbox (
    position bigint generated always as identity, id text primary key,
    tenant text, type text, kind text, aggregateid text, headers text,
    payload text, published_at timestamptz)"""
DROP_SLOTS = ("select pg_drop_replication_slot(slot_name) "
              "from pg_replication_slots")


def toml(value: Any) -> str:
    if not isinstance(value, dict):
        return json.dumps(value)
    return "{" + ", ".join(f"{k} = {toml(v)}" for k, v in value.items()) + "}"


def table(header: str, /, **keys: Any) -> str:
    return f"[[{header}]]\n" + "".join(
        f"{key} = {toml(value)}\n" for key, value in keys.items()
        if value is not None)


class Node:
    """A running `postrider serve` with its own configuration file."""

    def __init__(self, file: Path, db: str, settings: list[str]):
        self.file = file
        self.log = file.with_suffix(".log")
        command = [harness.BINARY, "serve", "--config", str(file)]
        for setting in settings:
            command += ["--set", setting]
        with self.log.open("w") as output:
            self.process = subprocess.Popen(
                command, env=harness.environment(db), stdout=output,
                stderr=output)

    def connect(self) -> None:
        def find_ports() -> re.Match[str] | None:
            assert self.process.poll() is None, self.log.read_text()
            return re.search(r"api on port (\d+), admin on port (\d+)",
                             self.log.read_text())

        self.api, self.admin = (harness.Client(int(port))
                                for port in poll(find_ports).groups())
        poll(lambda: self.admin.request("GET", "/readyz").status == 200)

    def reload(self, text: str) -> Any:
        self.file.write_text(text)
        return self.api.call("POST", "/v1/config/reload")

    def status(self, source: str = "shop") -> dict[str, Any]:
        return dict(self.api.request("GET", f"/v1/sources/{source}").json())

    def failures(self, source: str = "shop") -> dict[str, str]:
        page = self.api.request(
            "GET", f"/v1/sources/{source}/failures?limit=250").json()
        return {row["row_id"]: row["reason"] for row in page.get("data", [])}

    def metric(self, name: str, labels: str = 'source="shop"') -> float | None:
        page = self.admin.request("GET", "/metrics").body.decode()
        found = re.search(rf"\npostrider_source_{name}{{{labels}}} (\S+)", page)
        return float(found[1]) if found else None

    def cli(self, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [harness.BINARY, *words, "--url",
             f"http://127.0.0.1:{self.api.port}",
             "--token-file", str(harness.API_KEY)],
            env=harness.environment(), capture_output=True, text=True,
            stdin=subprocess.DEVNULL, timeout=harness.TIMEOUT, check=False)

    def stop(self, how: int = signal.SIGTERM) -> int:
        self.process.send_signal(how)
        return self.process.wait(harness.TIMEOUT)


class SourceCase(unittest.TestCase):
    tenant = "acme"

    def setUp(self) -> None:
        self.stack = ExitStack()
        self.addCleanup(self.stack.close)
        self.origin, self.received = self.stack.enter_context(
            harness.receiver({}))
        self.prepare_nodes()

    def prepare_nodes(self) -> None:
        """Creates their folder and database."""
        self.folder = Path(
            self.stack.enter_context(tempfile.TemporaryDirectory()))
        self.db = self.stack.enter_context(harness.migrated_database())

    @cached_property
    def app(self) -> str:
        """The application's database, which is created on first use."""
        url = self.stack.enter_context(harness.database())
        sql(url, OUTBOX)
        return url

    def id_of(self, source: str) -> str:
        """The id that the node has for a source of this test."""
        return source

    def source(self, **keys: Any) -> str:
        columns = {name: name for name in ("tenant", "kind", "headers")}
        return table("source", **{
            "name": self.id_of("shop"), "kind": "postgresql-outbox",
            "url": keys.get("url") or self.app,
            "tenant": self.tenant, "poll": "20ms",
            "columns": columns | {"order": "position"}} | keys)

    def endpoint(self, *types: str) -> str:
        return table("endpoint", tenant=self.tenant, uid="hook", types=types,
                     url=self.origin + "/hook")

    def start(self, text: str, *settings: str, name: str = "a") -> Node:
        """Starts a node whose file has `text` and the tenant acme."""
        file = self.folder / f"{name}.toml"
        file.write_text(text if "[[tenant]]" in text
                        else table("tenant", id="acme") + text)
        node = Node(file, self.db, [
            "api.listen=127.0.0.1:0", "admin.listen=127.0.0.1:0",
            f"node.name={name}", "node.threads=1", "guard.allow=127.0.0.1/32",
            "delivery.heartbeat=200ms", f"http.ca_file={harness.TLS_CERT}",
            f"api.key_file={harness.API_KEY}",
            f"storage.secret_key_file={harness.MASTER_KEY}", *settings])
        self.stack.callback(node.stop, signal.SIGKILL)
        node.connect()
        return node

    def insert(self, *rows: dict[str, Any]) -> None:
        """In one transaction. A row needs only its id."""
        full = [{"type": "order.paid", "payload": "{}"} | row for row in rows]
        names = "id, tenant, type, kind, aggregateid, headers, payload"
        sql(self.app, f"insert into outbox ({names}) select {names} from "
            "json_populate_recordset(null::outbox, %s)", json.dumps(full))

    def insert_numbered(self, first: int, last: int) -> list[str]:
        ids = [str(n) for n in range(first, last + 1)]
        self.insert(*({"id": one} for one in ids))
        return ids

    def pending(self) -> list[str]:
        return [row[0] for row in sql(
            self.app, "select id from outbox where published_at is null "
            "order by position")]

    def events(self) -> list[str]:
        """Row ids, in the order of their first deliveries if they have any."""
        return [row[0].removeprefix("outbox:shop:") for row in sql(
            self.db, "select key from postrider.event where key is not null "
            "order by first_delivery, id")]

    def eventually(self, read: Any, expected: Any) -> None:
        poll(lambda: read() == expected, lambda: (
            f"expected {expected!r}\n but got {read()!r}" + "".join(
                f"\n{log.name} ends with:\n"
                + log.read_text(errors="replace")[-2000:]
                for log in self.folder.glob("*.log"))))


class StreamCase(SourceCase):
    """`app` has logical replication, and starts with no slot or publication."""

    programs = PROGRAMS

    @classmethod
    def setUpClass(cls) -> None:
        cls.server = cls.enterClassContext(SourceServer(programs=cls.programs))

    def setUp(self) -> None:
        super().setUp()
        self.app = self.server.url
        self.await_disconnection()
        sql(self.app, f"""{DROP_SLOTS};
            drop publication if exists postrider_shop;
            drop schema public cascade; create schema public; {OUTBOX}""")

    def await_disconnection(self) -> None:
        self.eventually(lambda: sql(
            self.app, "select from pg_stat_activity "
            "where backend_type = 'walsender'"), [])
