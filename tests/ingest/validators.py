"""Publishes payloads over HTTP and in SQL, and compares the verdicts."""
import json
from contextlib import closing, contextmanager

import harness
import psycopg2.errors

PATH = "/v1/event-types/a.b"


class Validators:
    def __init__(self, db, api, cursor):
        self.db, self.api, self.cursor = db, api, cursor

    def put(self, schema, validate="reject"):
        return self.api.request("PUT", PATH,
                                {"schema": schema, "validate": validate})

    def register(self, schema):
        response = self.put(schema)
        assert response.status < 300, (response.body, str(schema)[:500])
        return response.json()

    def http_error(self, payload):
        response = self.api.request("POST", "/v1/events", {
            "tenant": "acme", "type": "a.b", "payload": payload})
        if response.status < 300:
            return None
        assert response.json()["code"] == "schema_mismatch", response.body
        error = response.json()["errors"][0]
        pointer = error["pointer"].removeprefix("/payload")
        return (f"{pointer} {error['detail']}".lstrip(),
                error.get("schema_pointer", ""))

    def sql_error(self, payload):
        try:
            self.cursor.execute("select postrider.publish('acme', 'a.b', %s)",
                                [json.dumps(payload)])
        except psycopg2.errors.CheckViolation as error:
            return (error.diag.message_primary.split(": ", 2)[2],
                    error.diag.message_detail.split(": ", 1)[1])
        return None

    def error(self, payload):
        """The message on which both agree, or None for a valid payload."""
        http, sql = self.http_error(payload), self.sql_error(payload)
        assert http == sql, (http, sql, str(payload)[:500])
        return http and http[0]


@contextmanager
def validators():
    with (harness.migrated_database() as db,
          closing(psycopg2.connect(db)) as link):
        link.set_client_encoding("UTF8")
        link.autocommit = True
        with harness.node(db) as (api, _):
            api.call("PUT", "/v1/tenants/acme", {})
            yield Validators(db, api, link.cursor())
