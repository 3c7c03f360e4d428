"""Collects the public names of a binary as (scope, name) pairs."""
import json
import os
import re
import signal
import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from harness import (API_KEY, BINARY, TIMEOUT, Client, Webhook, database,
                     environment, migrated_database, node, poll, postrider,
                     receiver, sql)
from name_files import Names


def resolve(item: Any, document: Any) -> Any:
    if "$ref" not in item:
        return item
    for part in item["$ref"].split("/")[1:]:
        document = document[part]
    return document


def schema_fields(schema: Any, document: Any, path: str = "") -> Iterator[str]:
    """Yields `a.b` for each property and `a.b=value` for each enum value."""
    if not isinstance(schema, dict):
        return
    schema = resolve(schema, document)
    yield from (f"{path}={value}" for value in schema.get("enum", []))
    for name, child in schema.get("properties", {}).items():
        field = f"{path}.{name}".lstrip(".")
        yield field
        yield from schema_fields(child, document, field)
    for child in (schema.get("items"), *schema.get("anyOf", []),
                  *schema.get("oneOf", []), *schema.get("allOf", [])):
        yield from schema_fields(child, document, path)


def json_fields(value: Any) -> Iterator[str]:
    if isinstance(value, list):
        for item in value:
            yield from json_fields(item)
    elif isinstance(value, dict):
        for name, child in value.items():
            yield name
            yield from (f"{name}.{field}" for field in json_fields(child))


@dataclass
class Installation:
    """A running node. Each method collects one kind of name."""
    db: str
    api: Client
    admin: Client
    origin: str
    received: list[Webhook]

    def routes(self) -> Names:
        for path in self.api.call("GET", "/openapi.json")["paths"]:
            response = self.api.request("OPTIONS", re.sub("{.*?}", "x", path))
            for method in re.findall(r"\w+", response.headers.get("Allow", "")):
                yield path, method
        for name in "healthz", "readyz", "startupz", "metrics", "openapi.json":
            if self.admin.request("GET", f"/{name}").status in (200, 503):
                yield f"admin /{name}", "GET"

    def fields(self) -> Names:
        document = self.api.call("GET", "/openapi.json")

        def body_fields(scope: str, body: Any) -> Names:
            for media in resolve(body, document).get("content", {}).values():
                for field in schema_fields(media.get("schema"), document):
                    yield scope, field

        for path, operations in document["paths"].items():
            shared = operations.pop("parameters", [])
            for method, operation in operations.items():
                route = f"{method.upper()} {path}"
                for parameter in shared + operation.get("parameters", []):
                    parameter = resolve(parameter, document)
                    if parameter["in"] != "path":
                        yield f"{route} {parameter['in']}", parameter["name"]
                yield from body_fields(f"{route} request",
                                       operation.get("requestBody", {}))
                for status, body in operation["responses"].items():
                    yield from body_fields(
                        f"{route} {status}" if status < "400" else "error",
                        body)

    def svix(self) -> Names:
        """Calls each Svix route, because OpenAPI does not describe them.

        They reject unknown fields and parameters, so success proves support.
        """
        found: list[tuple[str, str]] = []
        ids = {"app": "svix", "endpoint": "hook", "msg": "first"}

        def call(method: str, path: str, body: Any = None, **query: Any) -> Any:
            path = f"/api/v1/{path}"
            result = self.api.call(
                method, path.format(**ids) + "?" + "&".join(
                    f"{name}={value}" for name, value in query.items()), body)
            found.append((path, method))
            for part, value in (("query", query), ("request", body),
                                ("response", result)):
                found.extend((f"{method} {path} {part}", field)
                             for field in json_fields(value))
            return result

        now = sql(self.db, "select now() at time zone 'UTC'")[0][0]
        hour = timedelta(hours=1)
        start, end = f"{now - hour:%FT%TZ}", f"{now + hour:%FT%TZ}"
        common = {"metadata": {}, "rateLimit": 100, "throttleRate": 100}
        app = {"name": "Svix", "uid": "svix", **common}
        endpoint = {"url": f"{self.origin}/svix", "uid": "hook", "version": 1,
                    "description": "Hook", "filterTypes": ["a.b"],
                    "disabled": False, "channels": None, **common}
        filters = {"after": start, "before": end, "with_content": "true",
                   "limit": 10}
        hook = "app/{app}/endpoint/{endpoint}"

        call("GET", "health")
        call("POST", "app", app, get_if_exists="true")
        call("PUT", "app/{app}", app)
        call("GET", "app/{app}")
        call("GET", "app", iterator=call("GET", "app", limit=1)["iterator"])
        call("POST", "app/{app}/endpoint",
             {**endpoint, "headers": {}, "secret": "whsec_" + "test" * 8})
        call("PUT", hook, endpoint)
        call("PATCH", hook, endpoint)
        call("GET", hook)
        call("GET", "app/{app}/endpoint", limit=10)
        call("GET", f"{hook}/secret")
        call("POST", f"{hook}/secret/rotate",
             {"key": "whsec_" + "next" * 8, "gracePeriodSeconds": 60})
        message = call("POST", "app/{app}/msg", {
            "eventType": "a.b", "eventId": "first", "payload": {},
            **dict.fromkeys([
                "application", "channels", "deliverAt", "payloadRetentionHours",
                "payloadRetentionPeriod", "tags", "transformationsParams"]),
        }, with_content="true")
        call("GET", "app/{app}/msg", event_types=message["eventType"],
             **filters)
        call("GET", "app/{app}/msg/{msg}", with_content="true")
        for owner in "msg/{msg}", "endpoint/{endpoint}":
            poll(lambda: call("GET", "app/{app}/attempt/" + owner, status=0,
                              expanded_statuses="true", **filters)["data"])
        call("GET", f"{hook}/stats", since=start, until=end)
        call("POST", "app/{app}/msg/{msg}/endpoint/{endpoint}/resend")
        ids["task"] = call("POST", f"{hook}/recover",
                           {"since": start, "until": end})["id"]
        call("GET", "background-task/{task}")
        call("DELETE", hook)
        call("DELETE", "app/{app}")
        return found

    def commands(self) -> Names:
        # The completion script lists the parser's names without help text.
        for command, words in re.findall(r'"([\w -]*)"\)\s+offer="(.*)"',
                                         postrider("completion", "bash")):
            yield from ((f"postrider{command}", word) for word in words.split())

    def exit_codes(self) -> Names:
        def start(command: str, port: int = self.api.port,
                  db: str = "") -> subprocess.Popen[str]:
            return subprocess.Popen(
                [BINARY, *command.split()], text=True, stdin=subprocess.PIPE,
                stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                env=environment(db) | {
                    "POSTRIDER_URL": f"http://127.0.0.1:{port}",
                    "POSTRIDER_TOKEN_FILE": str(API_KEY)})

        def code(process: subprocess.Popen[str], stdin: str = "") -> str:
            try:
                process.communicate(stdin, TIMEOUT)
            finally:
                process.kill()
            status = process.returncode
            return str(status if status >= 0 else 128 - status)

        yield "success", code(start("version"))
        with database() as empty:
            yield "failure", code(start("migrate status", db=empty))
        yield "usage error", code(start("version --no-such-flag"))
        yield "invalid configuration", code(start("check-config --set a.b=c"))
        yield "not found", code(start("tenants delete missing --yes"))
        yield "rejected", code(start("tenants delete postrider --yes"))
        yield "partial success", code(
            start("send a.b --tenant acme --ndjson -"),
            '{"payload": 1}\n{"payload": 1, "tenant": "missing"}\n')
        yield "check failed", code(
            start(f"verify --public-key whpk_{'B' * 42}A= --headers /dev/stdin "
                  f"--body {os.devnull}"),
            "webhook-id: a\nwebhook-timestamp: 1\nwebhook-signature: v1a,AA\n")
        wait = "send paused --tenant acme --data 1 --wait"
        yield "timeout", code(start(f"{wait} --wait-limit 100ms"))
        with socket.socket() as server:
            server.bind(("127.0.0.1", 0))
            server.settimeout(TIMEOUT)
            port = server.getsockname()[1]
            yield "unreachable", code(start("tenants list", port))
            server.listen()
            # A background job ignores SIGINT, and children would inherit that.
            signal.signal(signal.SIGINT, signal.default_int_handler)
            for number in signal.SIGINT, signal.SIGTERM:
                process = start(wait, port)
                with server.accept()[0]:
                    process.send_signal(number)
                    yield number.name, code(process)

    def config(self) -> Names:
        schema = json.loads(postrider("config", "schema"))
        return ((key.split(".")[0], key)
                for key in schema_fields(schema, schema))

    def metrics(self) -> Names:
        text = self.admin.request("GET", "/metrics").body.decode()
        return re.findall(r"(?m)^# TYPE (\w+) (\w+)", text)

    def headers(self) -> Names:
        return ((scope, name.lower())
                for scope, webhook in zip(("test", "delivery"), self.received)
                for name in webhook.headers)

    def sql_objects(self) -> Names:
        return sql(self.db, """
            select format('%s(%s) returns %s', proname,
                          pg_get_function_arguments(oid),
                          pg_get_function_result(oid)), 'function'
            from pg_proc where pronamespace = 'postrider'::regnamespace
            union all
            select 'view ' || table_name, column_name || '::' || udt_name
            from information_schema.columns
            join information_schema.views using (table_schema, table_name)
            where table_schema = 'postrider'""")


KINDS = ("routes", "fields", "svix", "commands", "exit_codes", "config",
         "headers", "sql_objects", "metrics")


@contextmanager
def installation() -> Iterator[Installation]:
    """Starts a node and has it send one test request and one delivery."""
    with (migrated_database() as db, receiver({}) as (origin, received),
          node(db) as (api, admin)):
        api.call("PUT", "/v1/tenants/acme", {})
        for name, action in ("active", "test"), ("paused", "pause"):
            endpoint = api.call("POST", "/v1/endpoints", {
                "tenant": "acme", "url": origin, "types": [name]})
            api.call("POST", f"/v1/endpoints/{endpoint['id']}/{action}", {})
        api.call("POST", "/v1/events", {
            "tenant": "acme", "type": "active", "payload": {},
            "traceparent": f"00-{'1' * 32}-{'2' * 16}-01"})
        poll(lambda: len(received) >= 2)
        yield Installation(db, api, admin, origin, received)
