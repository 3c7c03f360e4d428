"""JSON Schema validation over HTTP, in SQL and on the command line."""
import bisect
import json
import re
import subprocess
import tempfile
import unittest
from collections import Counter
from pathlib import Path

import harness
from random_schemas import Generator
from sampling import sampled
from validators import PATH, validators

DRAFT_7 = {"$schema": "http://json-schema.org/draft-07/schema#"}
DRAFT_2020 = {"$schema": "https://json-schema.org/draft/2020-12/schema"}
INTEGER = {"type": "integer"}
RECURSIVE = {"type": "object", "properties": {"child": {"$ref": "#"}}}
SIBLINGS = {"$defs": {"n": INTEGER}, "$ref": "#/$defs/n", "minimum": 5}
TOO_COSTLY = "needs too many steps to validate"

# A schema, valid payloads, invalid payloads.
KEYWORDS = [
    (DRAFT_2020 | {"type": "string"}, ["a"], [1]),
    (RECURSIVE, [{"child": {"child": {}}}], [{"child": 1}]),
    (SIBLINGS, [5], [4, "x"]),
    (DRAFT_2020 | SIBLINGS, [5], [4, "x"]),
    (DRAFT_7 | SIBLINGS, [4], ["x"]),
    ({"$id": "https://shop.example/a/order", "$ref": "../b/money#cents",
      "$defs": {"m": {"$id": "/b/money",
                      "$defs": {"c": INTEGER | {"$anchor": "cents"}}}}},
     [1], ["x"]),
    ({"$ref": "#/components/Page[a%20b]", "components": {"Page[a b]": INTEGER}},
     [1], ["x"]),
    ({"$ref": "page", "$defs": {
        "row": INTEGER | {"$dynamicAnchor": "row"},
        "page": {"$id": "page", "items": {"$dynamicRef": "#row"},
                 "$defs": {"any": {"$dynamicAnchor": "row"}}}}},
     [[1]], [["x"]]),
    ({"prefixItems": [INTEGER], "items": False}, [[], [1]], [["x"], [1, 2]]),
    ({"contains": INTEGER, "minContains": 2.0, "maxContains": 3},
     [[1, "x", 2]], [[1], [1, 2, 3, 4]]),
    ({"dependentRequired": {"a": ["b"]}, "dependentSchemas": {"c": False}},
     [{"a": 1, "b": 1}], [{"a": 1}, {"c": 1}]),
    ({"anyOf": [{"properties": {"a": INTEGER}}, {"properties": {"b": INTEGER}}],
      "unevaluatedProperties": False},
     [{"a": 1, "b": 1}], [{"a": 1, "b": "x"}, {"c": 1}]),
    ({"prefixItems": [True], "contains": INTEGER, "unevaluatedItems": False},
     [["x", 1, 2]], [["x", 1, "y"]]),
    ({"maxLength": 2 ** 53}, ["a"], []),
    ({"format": "hostname"}, ["a.example"], ["-a", "a_b"]),
    ({"format": "json-pointer"}, ["", "/a~1"], ["a", "/~"]),
    ({"allOf": [{"not": {"pattern": f"^{n}$"}} for n in range(40)]},
     ["40"], ["0", "39"]),
    ({"pattern": r"^\p{Lu}\P{Lu}{1,300}$"}, ["Éa"], ["éa", "É" + "a" * 301]),
    ({"pattern": r"^(?!-?\.?$)-?0*(?=[\d.]{1,39}0*$)\d{0,20}\.\d{0,18}0*$"},
     ["-1.50"], [".", "1." + "1" * 19]),
    ({"pattern": r"^(a+)+(?=b)"}, ["aab"], ["a" * 50_000]),
]


def nested(depth, **fields):
    return fields | ({"child": nested(depth - 1, **fields)} if depth else {})


def fan_out(levels, width):
    definitions = {str(n): {"allOf": [{"$ref": f"#/$defs/{n + 1}"}] * width}
                   for n in range(levels)}
    return {"$defs": definitions | {str(levels): INTEGER}, "$ref": "#/$defs/0"}


class Schemas(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.both = cls.enterClassContext(validators())

    def expect(self, schema, valid, invalid):
        with self.subTest(schema=schema):
            self.both.register(schema)
            for payload in valid:
                self.assertIsNone(self.both.error(payload), payload)
            for payload in invalid:
                self.assertNotIn(self.both.error(payload), [None, TOO_COSTLY],
                                 payload)

    def store_rules(self, rules):
        self.both.register(True)
        harness.sql(self.both.db, "update postrider.event_type set rules = %s "
                    "where name = 'a.b'", json.dumps(rules))
        self.both.api.call("PUT", "/v1/event-types/refresh.cache", {})

    def cli(self, *arguments):
        return subprocess.run(
            [harness.BINARY, "event-types", *arguments], encoding="utf-8",
            capture_output=True, timeout=harness.TIMEOUT,
            env=harness.environment() | {
                "POSTRIDER_URL": f"http://127.0.0.1:{self.both.api.port}",
                "POSTRIDER_TOKEN_FILE": str(harness.API_KEY)})

    def test_keywords(self):
        for case in KEYWORDS:
            self.expect(*case)

    def test_generated_schemas_give_their_generators_verdicts(self):
        for tool in ("zod", "pydantic"):
            file = Path(__file__).parent / f"generated/{tool}.jsonl"
            for line in file.read_bytes().splitlines():
                self.expect(**json.loads(line))

    def test_what_is_not_checked_is_reported(self):
        for schema, keyword, code in [
                ({"format": "uri-template"}, "format", "unchecked_format"),
                (DRAFT_2020 | {"format": "date"}, "format", "unchecked_format"),
                ({"note": 1, "title": "a"}, "note", "unchecked_keyword"),
                (DRAFT_7 | SIBLINGS, "minimum", "unchecked_keyword"),
                ({"then": False}, "then", "without_effect")]:
            stored = self.both.register(schema)
            self.assertEqual(
                [(one["pointer"], one["code"]) for one in stored["warnings"]],
                [(f"/schema/{keyword}", code)])
            self.both.api.call("PUT", PATH, stored)

    def test_refusals_name_the_keyword_once(self):
        twice = {"anyOf": [{"$ref": "#a"}] * 2}
        for schema, keyword, code in [
                ({"$ref": "other.json"}, "$ref", "remote_reference"),
                ({"not": {"$ref": "#"}}, "$ref", "endless_reference"),
                ({"const": "\0"}, "const", "bad_text"),
                (fan_out(20, 4), "allOf", "too_large"),
                (fan_out(2000, 1), "allOf", "too_deep"),
                ({"pattern": r"(a)\1"}, "pattern", "bad_pattern"),
                ({"pattern": r"\ba.{99}b"}, "pattern", "bad_pattern"),
                (twice | {"$defs": {"a": {"$anchor": "a", "type": "text"}}},
                 "type", "unknown_type")]:
            errors = self.both.put(schema).json()["errors"]
            self.assertEqual([(one["pointer"].split("/")[-1], one["code"])
                              for one in errors], [(keyword, code)])

    def test_depth_limit(self):
        self.both.register({"additionalProperties": {"$ref": "#"}})
        self.assertIsNone(self.both.error(nested(299)))
        self.assertEqual(self.both.error(nested(300)),
                         "is nested too deeply to validate")

    def test_not_does_not_invert_the_step_limit(self):
        branch = {"properties": {"child": {"$ref": "#/not"}}}
        self.both.register({"not": {"allOf": [branch, branch]}})
        self.assertEqual(self.both.error(nested(60)), TOO_COSTLY)

    def test_tagged_recursive_union_stays_linear(self):
        union = [{"properties": {"child": {"$ref": "#"},
                                 "operator": {"const": tag}}} for tag in "abc"]
        self.expect({"oneOf": union}, [nested(60, operator="c")], [])

    def test_random_schemas_agree(self):
        verdicts = Counter()
        for seed in range(150):
            with self.subTest(seed=seed):
                random = Generator(seed)
                self.both.register(random.schema())
                verdicts.update(self.both.error(random.payload()) is None
                                for _ in range(6))
        self.assertGreater(min(verdicts[True], verdicts[False]), 200)

    def test_random_patterns_agree_with_python(self):
        for seed in sampled(range(100), 30):
            random = Generator(seed)
            pattern = random.pattern()
            texts = {"match": [], "other": []}
            for text in (random.text() for _ in range(40)):
                found = re.search(pattern, text, re.ASCII)
                texts["match" if found else "other"].append(text)
            self.expect({"properties": {
                "match": {"items": {"pattern": pattern}},
                "other": {"items": {"not": {"pattern": pattern}}}}},
                [texts], [])

    def expect_same_step_limit(self, random):
        """Bisects to the limit, where one step of difference would show."""
        schemas = [{"if": random.schema()} for _ in range(20)]
        self.both.register({"properties": {
            "data": {"items": {"$id": "random", "allOf": schemas}},
            "coarse": {"allOf": [{"pattern": "^x"}] * 99},
            # A true costs one step more than a false of the same size.
            "fine": {"items": {"if": {"const": True}, "then": {"minimum": 0}}},
        }})
        data = [random.payload(1) for _ in range(10)]

        def fails(coarse, fine=0):
            return TOO_COSTLY == self.both.error({
                "data": data, "coarse": "xxxx" * coarse,
                "fine": [n < fine for n in range(100)]})

        coarse = bisect.bisect(range(8000), False, key=fails) - 1
        fine = bisect.bisect(range(100), False, key=lambda n: fails(coarse, n))
        self.assertTrue(0 < fine < 100, (coarse, fine))

    def test_step_limit_is_reached_at_the_same_payload(self):
        for seed in sampled(range(4), 2):
            with self.subTest(seed=seed):
                self.expect_same_step_limit(Generator(seed))

    def test_rules_of_the_first_release_have_no_step_limit(self):
        text = "x" * 30_000
        self.both.register({"allOf": [{"pattern": "^x"}] * 99})
        self.assertEqual(self.both.error(text), TOO_COSTLY)
        self.store_rules([["pattern", "^x", "/pattern", "must match ^x"]] * 99)
        self.assertIsNone(self.both.error(text))
        self.assertEqual(self.both.error("y"), "must match ^x")

    def test_damaged_rules_reject_events(self):
        pattern = [["pattern", {"entry": 2, "steps": 1}, "", ""]]
        automaton = {"backward": False, "bounds": [0], "columns": [1],
                     "table": [0, 9]}
        for rules in ([1, None, {"a": []}], [["multiple", 0, "", ""]],
                      [2, [["all", 9, "", ""]]], [2, [["all", 1, "", ""]]],
                      [2, pattern, [automaton]]):
            self.store_rules(rules)
            self.assertRegex(self.both.http_error(1)[0], "cannot load|deeply")

    def test_new_rules_wait_for_older_nodes(self):
        db = self.both.db
        harness.sql(db, "insert into postrider.node (id, name, role, lease_ms) "
                    "values (gen_random_uuid(), 'old', 'api', 600000)")
        try:
            refusal = self.both.put(RECURSIVE)
            self.assertEqual((refusal.status, refusal.json()["code"]),
                             (409, "upgrade_in_progress"))
            self.assertLess(self.both.put(RECURSIVE, "off").status, 300)
            self.both.register(DRAFT_2020 | SIBLINGS)
        finally:
            harness.sql(db, "update postrider.node set heartbeat_at = now() - "
                        "interval '1 hour' where name = 'old'")
        self.both.register(RECURSIVE)

    def test_cli_reads_files_as_editors_save_them(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        schema, data = folder / "schema.json", folder / "data.json"
        for encoding in ("utf-8-sig", "utf-16"):
            schema.write_text('{"enum": [\r\n1,\r\n2\r\n]}\r\n', encoding)
            data.write_text("3\r\n", encoding)
            put = self.cli("put", "a.b", "--schema", f"@{schema}")
            self.assertEqual(put.returncode, 0, put.stderr)
            for argument in (data, f"@{data}", "3"):
                self.assertEqual(
                    self.cli("check", "a.b", "--data", argument).stdout,
                    "/payload: must be one of 1, 2 (schema /enum)\n")

    def test_cli_ignores_no_option(self):
        self.both.register({"minimum": 5, "format": "int32"})
        check = self.cli("check", "a.b", "--data=1", "--unchecked=minimum")
        self.assertEqual(check.returncode, 0)
        self.assertIn("format int32 is not checked", check.stderr)
        self.assertEqual(self.cli("check", "a.b", "--data=1").stdout,
                         "/payload: must be at least 5 (schema /minimum)\n")
        for command, option, code, message in [
                ("put a.b", "--unchecked=format", 0,
                 "--unchecked has no effect without --schema"),
                ("check --schema={}", "--timeout=1s", 0,
                 "--timeout had no effect: --schema needs no node"),
                ("put a.b", "--validate=reject", 6,
                 "/validate: must be off if there is no schema")]:
            with self.subTest(option=option):
                without = self.cli(*command.split())
                self.assertEqual((without.returncode, without.stderr), (0, ""))
                done = self.cli(*command.split(), option)
                self.assertEqual(done.returncode, code, done.stderr)
                self.assertIn(message, done.stderr)
        stored = self.both.api.call("GET", "/v1/event-types/a.b")
        self.assertEqual(stored["validate"], "off")


if __name__ == "__main__":
    unittest.main()
