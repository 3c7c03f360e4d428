"""Makes calls, and writes down their results without what varies by run.

A transcript maps the text of each call to its result. An id that the calls
use becomes `<ep1>`, `<ep2>` and so on; any other becomes `<ep>`.
"""
import json
import re
import shlex
import subprocess
from collections import Counter
from contextlib import closing, suppress
from dataclasses import dataclass, field
from functools import cache
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

import psycopg2

from harness import (API_KEY, BINARY, TIMEOUT, TLS_CERT, Client, Webhook,
                     environment, poll, postrider, sql)

ID = re.compile(r"\b(ep|evt|dlv|att|op|key|req|pl|bat|app)_[0-9a-z]{20,}\b")
VARYING = {
    # The calls' own times are in 2001 or 2200, and stay.
    r"\b20[2-9]\d-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z|\+00(:00)?)?": "<time>",
    r"\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b": "<uuid>",
    r"\b(whsec|whpk|prt|pr)_(?!test)[\w+/=-]{20,}": r"<\1>",
    # An endpoint's version comes from a sequence that others use too.
    r'^"\d+"$': '"<number>"', r"(?<=^version  )\d+$": "<number>",
    r"^condition(  |\t)\{.*": r"condition\1<any>",  # see VARYING_FIELDS
    r"127\.0\.0\.1:\d{4,}": "<address>",
    r"(?<=cursor=)[\w-]{8,}|(?<=iterator=)[\w-]{8,}": "<cursor>"}
VARYING_FIELDS = {"next_cursor", "prev_cursor", "iterator", "duration_ms",
                  "responseDurationMs", "lag_seconds", "prefix", "RateLimit",
                  "timings_ms", "version",
                  # It follows the deliveries after a delay.
                  "condition"}
# On every API response. Only their absence is written down.
USUAL_HEADERS = {"X-Request-Id": "<req>", "X-Content-Type-Options": "nosniff",
                 "Cache-Control": "no-store", "Connection": "keep-alive"}


@cache
def version_pattern() -> str:
    version = re.search(r"\d+\.\d+\.\d+", postrider("--version"))[0]
    return rf"(?<![\d.]){re.escape(version)}(?![\d.])"


def parsed(text: str) -> Any:
    with suppress(ValueError):
        return json.loads(text)
    return text


def only_names(value: Any) -> Any:
    """For figures that depend on timing or on the machine."""
    if isinstance(value, dict):
        return {name: only_names(child) for name, child in value.items()}
    return "<any>"


def excerpt(value: Any, varies: bool, keep: str) -> Any:
    """`keep` names the fields to write down, if not all."""
    if keep:
        value = {name: value[name] for name in keep.split() if name in value}
    return only_names(value) if varies else value


@dataclass
class Session:
    """The calls of one subject, which has a tenant of its name."""
    tenant: str
    db: str
    api: Client
    admin: Client
    origin: str
    received: list[Webhook]
    folder: Path
    calls: list[tuple[str, Any]] = field(default_factory=list)

    def http(self, method: str, path: str, body: Any = None,
             headers: dict[str, str] | None = None, key: str = "",
             varies: bool = False, keep: str = "") -> Any:
        data = body if isinstance(body, str | None) else json.dumps(body)
        token = key or API_KEY.read_text().strip()
        with closing(HTTPConnection("127.0.0.1", self.api.port,
                                    timeout=TIMEOUT)) as connection:
            connection.request(method, path, data and data.encode(), {
                "Authorization": f"Bearer {token}",
                **({"Content-Type": "application/json"} if data else {}),
                **(headers or {})})
            response = connection.getresponse()
            value = parsed(response.read().decode("utf-8", "replace"))
        shown = excerpt(value, varies, keep) if response.status < 300 else value
        found = {name: ID.sub(r"<\1>", text) if name in USUAL_HEADERS else text
                 for name, text in response.getheaders()
                 if name not in ("Date", "Content-Length")}
        for name, usual in USUAL_HEADERS.items():
            if found.setdefault(name, "<absent>") == usual:
                del found[name]
        self.note(" ".join(filter(None, [
            method, path, data, headers and json.dumps(headers),
            key and f"with {key}"])),
            {"status": response.status, "headers": found, "body": shown})
        return value

    def cli(self, line: str, stdin: str = "", varies: bool = False,
            keep: str = "", database: bool = False) -> Any:
        done = subprocess.run(
            [BINARY, *shlex.split(line)], input=stdin, capture_output=True,
            encoding="utf-8", timeout=TIMEOUT, cwd=self.folder,
            env=environment(self.db if database else "") | {
                # Loading the system's CAs would take most of a command's time.
                "SSL_CERT_FILE": str(TLS_CERT),
                "POSTRIDER_URL": f"http://127.0.0.1:{self.api.port}",
                "POSTRIDER_ADMIN_URL": f"http://127.0.0.1:{self.admin.port}",
                "POSTRIDER_TOKEN_FILE": str(API_KEY)})
        value = parsed(done.stdout)
        if isinstance(value, str):
            # Only the first column of a table is the same in every run.
            output = {"stdout": [
                line.split()[0] if varies else re.sub("  +", "  ", line)
                for line in value.splitlines() if line.strip()]}
        else:
            output = {"json": excerpt(value, varies, keep)}
        self.note(f"postrider {line}" + (f" < {stdin!r}" if stdin else ""),
                  {"exit": done.returncode, **output,
                   "stderr": [] if varies else done.stderr.splitlines()})
        return value

    def sql(self, statement: str, role: str = "postrider_producer") -> Any:
        try:
            (rows,), = sql(self.db, f"""set timezone = 'UTC'; set role {role};
                select json_agg(t) from ({statement}) as t""")
            result = {"rows": rows}
        except psycopg2.Error as error:
            result = {"sqlstate": error.pgcode,
                      "message": error.diag.message_primary}
        self.note(" ".join(statement.split()), result)
        return result.get("rows")

    def note(self, call: str, result: Any) -> None:
        self.calls.append((call, result))

    def endpoint(self, path: str, **fields: Any) -> str:
        """Creates one that subscribes to `path`, without writing that down."""
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "url": f"{self.origin}/{path}",
            "types": [path], **fields})["id"]

    def settle(self) -> None:
        """Waits until the tenant's deliveries and operations have ended."""
        poll(lambda: not self.api.call(
            "GET", f"/v1/operations?tenant={self.tenant}&state=running")["data"]
            and not sql(self.db, """
                select from postrider.delivery_status as s
                join postrider.endpoint as e on e.id = s.endpoint
                where e.tenant = %s and s.state in ('queued', 'retrying')""",
                        self.tenant))

    def transcript(self) -> dict[str, Any]:
        labels: dict[str, str] = {}
        counts: Counter[str] = Counter()
        for call, _ in self.calls:
            for found in ID.finditer(call):
                if found[0] not in labels:
                    counts[found[1]] += 1
                    labels[found[0]] = f"<{found[1]}{counts[found[1]]}>"

        def steady(value: Any) -> Any:
            if isinstance(value, dict):
                return {name: "<any>" if name in VARYING_FIELDS
                        and child is not None else steady(child)
                        for name, child in value.items()}
            if isinstance(value, list):
                return [steady(child) for child in value]
            if not isinstance(value, str):
                return value
            value = ID.sub(lambda id: labels.get(id[0], f"<{id[1]}>"), value)
            for pattern, replacement in VARYING.items():
                value = re.sub(pattern, replacement, value)
            return re.sub(version_pattern(), "<version>", value)

        results = {}
        for call, result in self.calls:
            name = f"{self.tenant}: {steady(call)}"
            counts[name] += 1
            repeat = f" (call {counts[name]})" if counts[name] > 1 else ""
            results[name + repeat] = steady(result)
        return results
