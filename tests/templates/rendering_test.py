"""The template language, through the preview of stored events."""
import json
import random
import re
import unittest
import urllib.parse
import uuid
from pathlib import Path
from xml.etree import ElementTree

from template_case import TemplateCase

EXAMPLES = Path(__file__).parents[2] / "config/examples/templates"
FORM = "application/x-www-form-urlencoded"
PIECES = [*"\"'\\\r\n\t %+&=<>/{}é😀\u2028a", "${type}", "%41", "&amp;", "]]>"]


class RenderingTest(TemplateCase):
    def preview(self, template, event):
        return self.api.call("POST", f"/v1/events/{event}/preview",
                             {"template": template})

    def error(self, template, event):
        return self.invalid("POST", f"/v1/events/{event}/preview",
                            {"template": template})

    def test_values_keep_their_type_and_digits(self):
        event = self.publish(
            '{"n": 19.90, "big": 123456789012345678901234567890, "no": null,'
            ' "list": [1e2, {"a.b": true}], "gr\\u00f6ße": "é\\"😀x"}'.encode(),
            headers={"X-Shop": "17"}, id="own-1",
            occurred_at="2026-01-01T00:00:00.5Z")
        for text, expected in {
                "${payload.n}": "19.90", "$${payload.n}": '"$19.90"',
                "${ payload.big }": "123456789012345678901234567890",
                "${payload.n|string}": '"19.90"', "${payload.no}": "null",
                "${payload.list}": '[1e2, {"a.b": true}]',
                "${payload.list.0}": "1e2", "${payload.list[1]['a.b']}": "true",
                "=${payload.list[1]}": '"={\\"a.b\\": true}"',
                "${payload.größe | truncate: 3}": '"é\\"😀"',
                "${payload.no|default:'a}|b'}": '"a}|b"',
                "${payload.n.x|default:{}}": "{}",
                "${payload.list[2]|optional}": "",
                "a${correlation_id|optional}b": '"ab"',
                "${headers.x-shop}": '"17"', "${event_key}": '"own-1"',
                "${type|json}": '"\\"order.paid\\""', "${kind}": '"event"',
                "${tenant}": f'"{self.tenant}"', "${event_id}": f'"{event}"',
                "${occurred_at}": '"2026-01-01T00:00:00.500Z"',
                "${occurred_at|unix}": "1767225600",
                "${occurred_at|unix_ms}": "1767225600500",
                "${$}{type}": '"${type}"'}.items():
            with self.subTest(text):
                self.assertEqual(self.preview({"body": [text]}, event)["body"],
                                 f"[{expected}]")
        self.assertEqual(
            self.preview('{"body": {"z": 1.10, "a": null}}', event)["body"],
            '{"z":1.10,"a":null}')

    def test_ids_are_valid_uuids(self):
        ids = json.loads(self.preview({"body": [
            "${event_id|uuid}", "${event_id|hex}", "${delivery_id|uuid}"]},
            self.publish())["body"])
        self.assertEqual(uuid.UUID(ids[0]).hex, ids[1])
        self.assertEqual([uuid.UUID(one).version for one in ids], [7, 7, 4])

    def test_any_text_survives_every_place(self):
        rng = random.Random(1)
        for _ in range(40):
            text = "".join(rng.choices(PIECES, k=rng.randint(1, 12)))
            event = self.publish(json.dumps(
                {"t": text}, ensure_ascii=rng.random() < 0.5).encode())
            shown = self.preview({
                "headers": {"X-T": "${payload.t}", "X-U": "${payload.t|url}"},
                "body": ["${payload.t}", '"${payload.t}\\']}, event)
            self.assertEqual(json.loads(shown["body"]), [text, f'"{text}\\'])
            for name in ("X-T", "X-U"):
                value = shown["headers"][name]
                self.assertRegex(value, r"\A[ -~]+\Z")
                self.assertEqual(urllib.parse.unquote(value.strip()), text)

            def body(content_type, value):
                return self.preview({"content_type": content_type,
                                     "body": value}, event)["body"]

            for form in ({"t": "${payload.t}", "n": 1}, "t=${payload.t}&n=1"):
                self.assertEqual(urllib.parse.parse_qsl(body(FORM, form)),
                                 [("t", text), ("n", "1")])
            tag = ElementTree.fromstring(body(
                "text/xml", "<a b='${payload.t}'>${payload.t|html}</a>"))
            self.assertEqual((tag.text, tag.get("b")), (text, text))
            self.assertEqual(body("text/plain", "${payload.t}"), text)

    def test_finds_values_among_any_brackets_quotes_and_backslashes(self):
        rng = random.Random(2)

        def value(depth):
            text = "".join(rng.choices([*'"\\[]{}|é', "x" * 9], k=depth * 3))
            if depth == 4 or rng.random() < 0.2:
                return text
            items = [value(depth + 1) for _ in range(rng.randrange(4))]
            return rng.choice([items, {text: items}])

        items = [value(0) for _ in range(250)]
        event = self.publish(json.dumps(items, ensure_ascii=False).encode())
        paths = [f"${{payload[{n}]}}" for n in range(len(items))]
        self.assertEqual(
            json.loads(self.preview({"body": paths}, event)["body"]), items)

    def test_set_leaves_other_bytes(self):
        for payload, fields, expected in [
                ('{ "z" : 1.0, "a": "\\/" }\n', {"s.n": "${attempt}", "s.m": 2},
                 '{ "z" : 1.0, "a": "\\/" ,"s":{"n":0,"m":2}}\n'),
                ('{"a": 1, "b": 2}', {"b": "${payload.a}", "a": "${payload.b}"},
                 '{"a": 2, "b": 1}'),
                ('{"a": 1, "\\u0061": 2}', {"a": None},
                 '{"a": null, "\\u0061": null}'),
                ('{"a": { }, "b": null}', {"a.x": 1, "b['x.y']": 2},
                 '{"a": { "x":1}, "b": {"x.y":2}}'),
                ("[1, {}]", {"[1].a": "${type}"}, '[1, {"a":"order.paid"}]'),
                ("{}", {"a.b": "${producer|optional}"}, "{}")]:
            with self.subTest(payload):
                self.assertEqual(self.preview(
                    {"set": fields}, self.publish(payload.encode()))["body"],
                    expected)

    def test_errors_name_their_position(self):
        event = self.publish()
        for text, expected in {
                "é ${tpye}": "5: unknown value", "${}": "3: unknown value",
                "ab${type": "3: the placeholder is not closed",
                "${payload.}": "11: expected a field name",
                "${payload[-1]}": "11: expected an index",
                "${payload.a b}": "13: expected | or }",
                "${type.a}": "3: type has no fields",
                "${headers}": "3: name one header",
                "${type|upper}": "8: unknown modifier",
                "${type|uuid}": "8: uuid is for",
                "${type|default:none}": "16: default needs quoted text",
                "${type|slack|truncate:3}": "14: put truncate first",
                "${payload" + ".a" * 17 + "}": "44: a path can have"}.items():
            with self.subTest(text):
                self.assertIn(
                    f"/template/body/a/0 is invalid at character {expected}",
                    self.error({"body": {"a": [text]}}, event))

    def test_invalid_templates(self):
        event = self.publish()
        for template, expected in [
                ({"text": "a"}, "/template/text is not part of a template"),
                ({"body": {}, "set": {"a": 1}}, "cannot be combined with body"),
                ({"set": {"a": 1, "a.b": 2}}, "overlaps"),
                ({"body": '{"a": ${type}}'}, "set content_type"),
                ({"body": "a", "content_type": "text/csv"}, "must be JSON"),
                ({"body": "é", "content_type": "text/xml; Charset=latin1"},
                 "charset utf-8"),
                ({"content_type": "a/b\r\nX: y"}, "must be a media type"),
                ({"body": {"${type}": 1}}, "placeholder in its name"),
                ({"headers": {"Host": "a"}}, "set by Postrider"),
                ({"headers": {"webhook-id": "a"}}, "set by Postrider"),
                ({"headers": {"User-Agent": "a\r\nX: y"}}, "visible ASCII"),
                ({"headers": {f"X-{n}": "a" for n in range(51)}}, "at most 50"),
                ({"body": ["x" * 32768]}, "at most 32 KiB"),
                ({"body": ["${type}"] * 257}, "at most 256"),
                ({"body": json.loads("[" * 34 + "]" * 34)}, "32 levels")]:
            with self.subTest(expected):
                self.assertIn(expected, self.error(template, event))

    def test_events_that_do_not_fit(self):
        large = self.publish(json.dumps({"a": "x" * 100_000}).encode())
        binary = self.publish(b"\xff", content_type="image/png")
        for event, template, expected in [
                (large, {"body": ["${payload.b}"]}, "b} has no value"),
                (large, {"set": {"a.b": 1}}, "to a, which is a string"),
                (large, {"headers": {"X": "${payload.a}"}}, "X exceeds 4096"),
                (large, {"body": ["${payload}"] * 14}, "the body exceeds"),
                (large, {"body": ["${payload|truncate:1}"] * 99}, "exceed"),
                (binary, {"body": ["${payload}"]}, "not JSON"),
                (binary, {"set": {"a": 1}}, "not JSON")]:
            with self.subTest(expected):
                self.assertIn(expected, self.error(template, event))
        self.assertEqual(self.preview({"headers": {"X": "${type}"}},
                                      binary)["body_base64"], "/w==")

    def test_chat_examples_keep_payload_text_as_text(self):
        def render(name, text):
            event = self.publish(text.encode(), content_type="text/plain")
            return json.loads(self.preview(
                (EXAMPLES / f"{name}.json").read_text(), event)["body"])

        text = "<!channel> @everyone <@1> [a](https://b.example) **c** `d` &\\"
        slack = render("slack", text)["blocks"][0]["text"]
        self.assertEqual(slack["type"], "plain_text")
        self.assertIn("&lt;!channel&gt; @everyone &lt;@1&gt;", slack["text"])
        discord = render("discord", text)
        self.assertEqual(discord["allowed_mentions"], {"parse": []})
        line = discord["content"].split("\n")[1]
        self.assertRegex(line, r"\A(\\.|[\w /])+\Z")
        self.assertEqual(re.sub(r"\\(.)", r"\1", line), text)
        card = render("teams", text)["attachments"][0]["content"]
        self.assertEqual(card["body"][1]["inlines"],
                         [{"type": "TextRun", "text": text}])
        long = "&" * 9000
        self.assertLessEqual(
            len(render("slack", long)["blocks"][0]["text"]["text"]), 3000)
        self.assertLessEqual(len(render("discord", long)["content"]), 2000)


if __name__ == "__main__":
    unittest.main()
