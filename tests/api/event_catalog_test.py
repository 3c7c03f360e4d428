"""Groups, hidden types, and the catalog's export as OpenAPI."""

import json
import re
import unittest

from jsonschema import Draft202012Validator

from harness import API_KEY, postrider, sql
from openapi_document import Document
from portal_case import PortalCase

TYPES = "/v1/event-types"
SVIX = "/api/v1/event-type"
CATALOG = "/v1/event-catalog"
DRAFT_7 = "http://json-schema.org/draft-07/schema#"

# Schemas whose meaning depends on their draft or on how references resolve,
# each with valid and invalid payloads.
SCHEMAS = {
    "tuple": (
        {
            "$schema": DRAFT_7,
            "items": [{"type": "string"}, {"$ref": "#/items/0"}],
            "additionalItems": {"type": "integer"},
            "prefixItems": [False],
        },
        [["a", "b", 1]],
        [["a", 1], ["a", "b", "c"]],
    ),
    "siblings": (
        {
            "$schema": DRAFT_7,
            "definitions": {"a b/c": {"type": "integer"}},
            "properties": {
                "n": {"$ref": "#/definitions/a%20b~1c", "minimum": 5}
            },
            "dependencies": {"x": ["y"], "z": {"required": ["n"]}},
        },
        [{"n": 1}, {"x": 1, "y": 1}],
        [{"n": "1"}, {"x": 1}, {"z": 1}],
    ),
    "tree/v1": (
        {
            "type": "object",
            "required": ["id"],
            "properties": {
                "id": {"$ref": "#id"},
                "$ref": {"const": {"$ref": "#/nowhere"}},
                "children": {"items": {"$ref": "#"}},
            },
            "$defs": {"id": {"$anchor": "id", "type": "string"}},
        },
        [{"id": "a", "children": [{"id": "b"}], "$ref": {"$ref": "#/nowhere"}}],
        [{"id": "a", "children": [{"id": 1}]}, {"id": "a", "$ref": 1}],
    ),
    "tree:v1": (
        {
            "$id": "https://example.com/order",
            "$ref": "money",
            "description": 5,
            "$defs": {
                "cents": {"type": "string"},
                "money": {
                    "$id": "money",
                    "properties": {"cents": {"$ref": "#/$defs/cents"}},
                    "$defs": {"cents": {"type": "integer"}},
                },
            },
        },
        [{"cents": 1}],
        [{"cents": "1"}],
    ),
    "anything": (True, [1], []),
}


class CatalogCase(PortalCase):
    def setUp(self):
        super().setUp()
        sql(self.db, "delete from postrider.event_type")

    def put(self, name, **fields):
        return self.api.call("PUT", f"{TYPES}/{name}", fields)

    def labels(self, name):
        found = self.api.call("GET", f"{TYPES}/{name}")
        return found.get("group"), found["deprecated"], found["hidden"]

    def command(self, *words):
        return postrider(
            "event-types",
            *words,
            "--token-file",
            str(API_KEY),
            "--url",
            f"http://127.0.0.1:{self.api.port}",
        )


class Fields(CatalogCase):
    def test_omitted_fields_are_kept(self):
        self.put("a", group=" Orders ", deprecated=True, hidden=True, sample=1)
        self.put("a", description="From a released client")
        self.api.call("PATCH", f"{SVIX}/a", {"description": "From Svix"})
        self.assertEqual(self.labels("a"), ("Orders", True, True))
        self.put("a", sample=1)
        fetched = self.api.call("GET", f"{TYPES}/a")
        Document(self.api).check_response(TYPES + "/{id}", fetched)
        self.put("a", **{k: v for k, v in fetched.items() if k != "name"})
        self.command("put", "a")
        self.assertEqual(self.labels("a"), ("Orders", True, True))
        self.command(
            "put",
            "a",
            "--group",
            "",
            "--hidden",
            "false",
            "--deprecated",
            "false",
        )
        self.assertEqual(self.labels("a"), (None, False, False))
        audited = [
            row["after"]
            for row in self.api.call("GET", "/v1/audit-log?object=a")["data"]
        ]
        self.assertEqual(
            audited[:2],
            [
                {
                    "validate": "off",
                    "group": "",
                    "deprecated": False,
                    "hidden": False,
                },
                {"validate": "off"},
            ],
        )
        for fields in {"group": 5}, {"group": "x" * 256}, {"hidden": "maybe"}:
            problem = self.api.request("PUT", f"{TYPES}/a", fields).json()
            self.assertEqual(
                problem["errors"][0]["pointer"], f"/{next(iter(fields))}"
            )

    def test_svix_has_the_same_fields(self):
        self.api.call(
            "POST",
            SVIX,
            {
                "name": "a",
                "description": "",
                "groupName": "Beta",
                "deprecated": True,
                "featureFlags": ["beta"],
            },
        )
        self.assertEqual(self.labels("a"), ("Beta", True, False))
        self.put("a", group="Orders", hidden=True)
        shown = self.api.call("GET", f"{SVIX}/a")
        self.assertEqual(
            (shown["groupName"], shown["featureFlags"]), ("Orders", ["beta"])
        )
        self.api.call("DELETE", f"{SVIX}/a")
        self.api.call("POST", SVIX, {"name": "a", "description": ""})
        self.assertEqual(self.labels("a"), (None, False, True))

    def test_customers_cannot_tell_a_hidden_type_from_none(self):
        self.put("secret", hidden=True, sample={"plan": "unreleased"})
        self.put("shown")
        endpoint = self.endpoint()
        hook = endpoint.split("/")[-1]
        example = f"/api/v1/app/{self.tenant}/endpoint/{hook}/send-example"
        tenant_key = self.api.call(
            "POST",
            "/v1/api-keys",
            {
                "name": "own",
                "tenant": self.tenant,
                "scopes": ["read", "manage"],
            },
        )["key"]
        for key in self.token, tenant_key:
            for path in (
                TYPES + "?limit=1",
                SVIX + "?limit=1&include_archived=true",
            ):
                page = self.api.call("GET", path, key=key)
                self.assertEqual(
                    [row["name"] for row in page["data"]], ["shown"]
                )
            for path in f"{TYPES}/secret", f"{SVIX}/secret":
                self.assertEqual(
                    self.api.request("GET", path, key=key).status, 404
                )
            self.assertEqual(
                self.api.request("GET", CATALOG, key=key).status, 403
            )
            self.api.call(
                "POST", endpoint + "/test", {"type": "secret"}, key=key
            )
            self.assertNotIn(b"unreleased", self.received[-1].body)
            self.api.call("POST", example, {"eventType": "secret"}, key=key)
            self.assertEqual(self.received[-1].body, b"{}")
        self.api.call("POST", endpoint + "/test", {"type": "secret"})
        self.assertIn(b"unreleased", self.received[-1].body)
        published = self.api.call(
            "POST",
            "/v1/events",
            {"tenant": self.tenant, "type": "secret", "payload": {}},
        )
        self.assertEqual(
            self.allowed("GET", f"/v1/events/{published['id']}")["deliveries"],
            1,
        )

    def test_hiding_waits_for_older_api_nodes(self):
        sql(
            self.db,
            "insert into postrider.node (id, name, migrations, lease_ms) "
            "values (gen_random_uuid(), 'old', 163, 600000)",
        )
        self.addCleanup(
            sql, self.db, "delete from postrider.node where name = 'old'"
        )
        self.put("a", group="Orders", hidden=False)
        response = self.api.request("PUT", f"{TYPES}/a", {"hidden": True})
        self.assertEqual(
            (response.status, response.json()["code"]),
            (409, "upgrade_in_progress"),
        )
        self.assertEqual(self.labels("a"), ("Orders", False, False))


class Export(CatalogCase):
    def test_groups_that_differ_in_case_are_one_tag(self):
        self.put("order.paid", group="Orders")
        self.put("order.sent", group="orders")
        document = self.api.call("GET", CATALOG)
        self.assertEqual(document["tags"], [{"name": "Orders"}])
        sent = document["webhooks"]["order.sent"]["post"]
        self.assertEqual(sent["tags"], ["Orders"])

    def test_the_document_has_the_visible_types(self):
        self.assertEqual(self.api.call("GET", CATALOG)["webhooks"], {})
        self.put(
            "order.paid",
            description="**Paid**",
            group="Orders",
            deprecated=True,
            schema={"examples": [{"order": 2**70}]},
        )
        self.put("impossible", schema=False)
        self.put(
            "secret",
            hidden=True,
            group="Unreleased",
            schema={"title": "Unreleased"},
        )
        self.put("old")
        self.api.call("DELETE", f"{SVIX}/old")
        text = self.command(
            "export", "--title", "Ex & Co", "--api-version", "2026-01"
        )
        self.assertNotIn("Unreleased", text)
        document = json.loads(text)
        self.assertEqual(
            document["info"], {"title": "Ex & Co", "version": "2026-01"}
        )
        self.assertEqual(document["tags"], [{"name": "Orders"}])
        self.assertEqual(
            list(document["webhooks"]), ["impossible", "order.paid"]
        )
        paid = document["webhooks"]["order.paid"]["post"]
        self.assertEqual(
            (paid["description"], paid["tags"], paid["deprecated"]),
            ("**Paid**", ["Orders"], True),
        )
        self.assertEqual(
            paid["requestBody"]["content"]["application/json"]["example"],
            {"order": 2**70},
        )
        self.assertNotIn(
            "example", json.dumps(document["webhooks"]["impossible"])
        )
        self.api.call("POST", self.endpoint() + "/test")
        self.assertEqual(len(paid["parameters"]), 3)
        for header in document["components"]["parameters"].values():
            self.assertIn(header["name"], self.received[-1].headers)
        self.assertEqual(
            self.api.request("GET", f"{CATALOG}?title={'x' * 256}").status, 400
        )

    def accepts(self, name, payload):
        return (
            self.api.request(
                "POST",
                "/v1/events",
                {"tenant": self.tenant, "type": name, "payload": payload},
            ).status
            < 300
        )

    def test_schemas_keep_their_meaning_in_the_export_and_its_import(self):
        for name, (schema, _, _) in SCHEMAS.items():
            self.put(
                name,
                schema=schema,
                validate="reject",
                group="All",
                description=name,
            )
        document = self.api.call("GET", CATALOG)
        for name, schema in document["components"]["schemas"].items():
            self.assertTrue(re.fullmatch(r"[\w.-]+", name), name)
            Draft202012Validator.check_schema(schema)
        cases = [
            (name, payload, payload in valid)
            for name, (_, valid, invalid) in SCHEMAS.items()
            for payload in valid + invalid
        ]
        for name, payload, expected in cases:
            content = document["webhooks"][name]["post"]["requestBody"][
                "content"
            ]
            exported = content["application/json"]["schema"] | {
                "components": document["components"]
            }
            self.assertEqual(
                (
                    self.accepts(name, payload),
                    Draft202012Validator(exported).is_valid(payload),
                ),
                (expected, expected),
                (name, payload),
            )
        for name in SCHEMAS:
            self.put(name, schema={}, validate="reject", group=None)
        self.api.call("POST", f"{SVIX}/import/openapi", {"spec": document})
        for name, payload, expected in cases:
            self.assertEqual(
                self.accepts(name, payload), expected, (name, payload)
            )
        self.assertEqual(
            [
                (row["description"], row["group"])
                for row in self.api.call("GET", TYPES)["data"]
            ],
            [(name, "All") for name in sorted(SCHEMAS)],
        )

    def test_a_document_beyond_the_limit_is_refused(self):
        # Each level is a reference's target, so it is copied with its content.
        schema = {"description": "x" * 600_000}
        for _ in range(30):
            schema = {"items": schema}
        self.put(
            "large",
            schema=schema
            | {
                "properties": {
                    f"p{n}": {"$ref": "#" + "/items" * n} for n in range(1, 31)
                }
            },
        )
        problem = self.api.request("GET", CATALOG).json()
        self.assertEqual(problem["code"], "catalog_too_large")
        self.assertIn("16 MiB at the type large", problem["detail"])


if __name__ == "__main__":
    unittest.main()
