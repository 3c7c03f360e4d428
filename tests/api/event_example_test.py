"""An event type's example, and the test requests that send it."""

import json
import random
import subprocess
import unittest

from jsonschema import Draft7Validator, Draft202012Validator

from harness import API_KEY, BINARY, environment
from portal_case import PortalCase
from sampling import SEED

DRAFT_7 = "http://json-schema.org/draft-07/schema#"


def record(**properties):
    return {
        "type": "object",
        "properties": properties,
        "required": list(properties),
        "additionalProperties": False,
    }


def text(**rules):
    return {"type": "string"} | rules


SCALARS = [
    text(),
    text(minLength=20),
    text(maxLength=2),
    text(enum=["a", "b"]),
    text(pattern=r"^ord_[A-Z0-9]{8}$"),
    text(pattern=r"^\d+\.\d{2}$"),
    text(pattern="^[a-z]+$", minLength=12),
    text(pattern=r"^(EUR|USD)-\p{Lu}$"),
    *(
        text(format=name)
        for name in (
            "date",
            "time",
            "date-time",
            "email",
            "hostname",
            "ipv4",
            "ipv6",
            "uuid",
            "uri",
            "json-pointer",
        )
    ),
    {"type": "integer", "minimum": 100, "multipleOf": 7},
    {"type": "integer", "exclusiveMaximum": -3},
    {"type": "number", "exclusiveMinimum": 0, "exclusiveMaximum": 1},
    {"type": "number", "minimum": 0.6, "maximum": 0.9, "multipleOf": 0.25},
    {"type": ["null", "boolean"]},
    {"const": {"a": [None]}},
    {"type": "integer", "not": {"enum": [1, 2]}},
    text(default=5, examples=[7]),
]


def random_schema(dice, depth):
    if depth == 0:
        return dice.choice(SCALARS)
    one, other = random_schema(dice, depth - 1), random_schema(dice, depth - 1)
    return dice.choice(
        [
            record(a=one, **{"b/~": other}),
            {"type": "array", "items": one, "minItems": dice.randrange(3)},
            {"type": "array", "prefixItems": [one, other], "minItems": 2},
            {"anyOf": [{"type": "null"}, one]},
            {
                "oneOf": [
                    record(kind={"const": 1}, a=one),
                    record(kind={"const": 2}, b=other),
                ]
            },
            {
                "allOf": [
                    {"properties": {"a": one}, "required": ["a"]},
                    {"type": "object", "properties": {"b": other}},
                ]
            },
        ]
    )


class Examples(PortalCase):
    def register(self, name="a.b", **fields):
        self.api.call("PUT", f"/v1/event-types/{name}", fields)
        return self.allowed("GET", f"/v1/event-types/{name}").get("example")

    def sent(self, key="", **body):
        result = self.api.call("POST", self.endpoint() + "/test", body, key=key)
        return json.loads(self.received[-1].body), result["payload_source"]

    def command(self, *words):
        return subprocess.run(
            [
                BINARY,
                *words,
                "--token-file",
                API_KEY,
                "--url",
                f"http://127.0.0.1:{self.api.port}",
            ],
            env=environment(""),
            capture_output=True,
            text=True,
            check=True,
        )

    def test_a_test_request_sends_the_example_that_is_shown(self):
        schema = record(id={"type": "integer", "minimum": 7})
        for fields, payload, source in (
            (
                {
                    "schema": schema | {"examples": [{"id": 8}]},
                    "sample": {"id": 9},
                },
                {"id": 9},
                "sample",
            ),
            ({"sample": None}, None, "sample"),
            (
                {"schema": schema | {"examples": [{"id": 1}, {"id": 8}]}},
                {"id": 8},
                "examples",
            ),
            (
                {
                    "schema": {
                        "$ref": "#/$defs/a",
                        "$defs": {"a": {"example": [1]}},
                    }
                },
                [1],
                "examples",
            ),
            (
                {"schema": schema | {"examples": [{"id": 1}]}},
                {"id": 7},
                "generated",
            ),
            ({"schema": False}, {}, "approximate"),
        ):
            self.assertEqual(
                self.register(**fields), {"payload": payload, "source": source}
            )
            self.assertEqual(
                self.sent(self.token, type="a.b"), (payload, source)
            )
        self.assertEqual(self.sent(type="a.b", payload=None), (None, "request"))
        endpoint = self.endpoint().split("/")[-1]
        self.assertIn(
            "does not match the type's schema",
            self.command("endpoints", "test", endpoint, "--type", "a.b").stderr,
        )
        self.register(sample={"order": 17})
        self.command("endpoints", "test", endpoint, "--type", "a.b")
        self.assertEqual(json.loads(self.received[-1].body), {"order": 17})

    def test_a_type_without_an_example_sends_a_message(self):
        self.assertIsNone(self.register())
        self.assertEqual(
            self.sent(type="a.b"),
            ({"test": True, "message": "a test from Postrider"}, "message"),
        )
        self.assertEqual(self.sent(self.token)[0]["message"], "a test event")

    def test_generated_examples_of_usual_schemas(self):
        node = {
            "type": "object",
            "required": ["name", "parent"],
            "properties": {
                "name": text(),
                "parent": {"anyOf": [{"$ref": "#"}, {"type": "null"}]},
                "children": {"type": "array", "items": {"$ref": "#"}},
            },
        }
        for schema, expected in (
            (node, {"name": "string", "parent": None, "children": []}),
            (
                record(
                    zone=text(examples=["eu"]),
                    a={"type": "integer", "default": 5},
                ),
                {"zone": "eu", "a": 5},
            ),
            (
                {
                    "$schema": DRAFT_7,
                    "items": [{"$ref": "#id"}, {"type": "boolean"}],
                    "definitions": {"id": {"$id": "#id", "const": 2**70}},
                },
                [2**70, False],
            ),
            (
                {
                    "type": "array",
                    "items": text(enum=list("abc")),
                    "minItems": 3,
                    "uniqueItems": True,
                },
                list("abc"),
            ),
            (
                record(country=text(), zip=text())
                | {
                    "if": {"properties": {"country": {"const": "DE"}}},
                    "then": {"properties": {"zip": {"pattern": r"^\d{5}$"}}},
                },
                {"country": "DE", "zip": "11111"},
            ),
            (
                {"properties": {"a": {"not": {}}, "b": False, "c": text()}},
                {"c": "string"},
            ),
            (record(a=text(examples=["x" * 70_000])), {"a": "string"}),
        ):
            example = self.register(schema=schema)
            self.assertEqual(
                json.dumps(example),
                json.dumps({"payload": expected, "source": "generated"}),
            )
            validator = (
                Draft7Validator if "$schema" in schema else Draft202012Validator
            )
            validator(schema).validate(example["payload"])

    def test_generated_examples_pass_validation(self):
        dice = random.Random(SEED)
        for schema in [*SCALARS, *(random_schema(dice, 3) for _ in range(40))]:
            example = self.register(
                schema=record(value=schema), validate="reject"
            )
            self.assertEqual(example["source"], "generated", (schema, SEED))
            self.api.call(
                "POST",
                "/v1/events",
                {
                    "tenant": self.tenant,
                    "type": "a.b",
                    "payload": example["payload"],
                },
            )

    def test_examples_of_explosive_schemas_are_bounded(self):
        doubling = {
            f"d{n}": record(
                a={"$ref": f"#/$defs/d{n + 1}"}, b={"$ref": f"#/$defs/d{n + 1}"}
            )
            for n in range(40)
        } | {"d40": text()}
        for schema in (
            {"$ref": "#/$defs/d0", "$defs": doubling},
            record(again={"$ref": "#"}),
            text(minLength=10**9),
            {"const": "x" * 100_000},
            {"type": "array", "minItems": 10**9, "items": {"$ref": "#"}},
            {"type": "integer", "minimum": 2, "maximum": 1},
        ):
            example = self.register(schema=schema)
            self.assertEqual(example["source"], "approximate")
            self.assertLess(len(json.dumps(example["payload"])), 70_000)

    def test_long_names_and_lists_do_not_multiply_the_work(self):
        """Otherwise each takes about a minute, which is the timeout."""

        def many(schema):
            for _ in range(2):
                schema = {"type": "array", "minItems": 256, "items": schema}
            return schema

        name = "n" * 500_000
        for fields in (
            {
                "schema": many({"$ref": f"#/$defs/{name}"})
                | {"$defs": {name: {"type": "null"}}}
            },
            {"schema": many({"properties": {name * 2: False}})},
            {"schema": many({"type": [""] * 250_000}), "unchecked": ["type"]},
        ):
            self.assertEqual(self.register(**fields)["source"], "approximate")

    def test_a_replay_without_subscribers_says_so(self):
        self.register()
        self.endpoint(types=["other"])
        event = self.api.call(
            "POST",
            "/v1/events",
            {"tenant": self.tenant, "type": "a.b", "payload": {}},
        )["id"]
        self.assertEqual(
            self.allowed("POST", f"/v1/events/{event}/replay")["total"], 0
        )
        self.assertIn(
            "nothing is sent, because no enabled endpoint subscribes",
            self.command("events", "replay", event).stderr,
        )
        self.endpoint()
        self.assertNotIn(
            "nothing", self.command("events", "replay", event).stderr
        )


class Branded(PortalCase):
    settings = ('portal.name=Ex "Pay"',)

    def test_the_message_names_the_platform(self):
        self.allowed("POST", self.endpoint() + "/test")
        self.assertEqual(
            json.loads(self.received[-1].body)["message"],
            'a test from Ex "Pay"',
        )


if __name__ == "__main__":
    unittest.main()
