"""Awkward values, in the notation of the driver protocol."""
import base64
import json


def b64(data):
    return base64.b64encode(data).decode()


def typed(kind, value):
    return {"$": kind, "value": str(value)}


def raw(data, content_type="application/json"):
    return typed("raw", b64(data)) | {"content_type": content_type}


BIG = 2**53 + 1
UUID = "0b9f6c1e-52d7-4c0a-9a57-3f1c2d4e5f60"
PLACEHOLDERS = "? ?? %s %(a)s :name $1 {} '"
VALUES = [[], [{"a": 1}], ["x"], [1, [2]], {}, None, "", "text", '{"a":1}', 0,
          False, 1.5, "\0", r"\x7b7d", PLACEHOLDERS, {"é": "😀 <&> a/b"}]
SERIALIZED = [
    (b'{"b": 1.0,  "a":123456789012345678901234567890,"b":"\\u0000"}',
     "application/json"),
    (b'"],[\\\\"', "application/vnd.shop+json; charset=utf-8"),
    (rb"\x7b7d", "text/plain"), (' "é"\n'.encode(), "text/plain"),
    (b'"a"', "Text/JSON"),
    (b"", "text/plain"), (bytes(range(256)), "application/octet-stream")]

# Each payload, and the bytes that must arrive.
PAYLOADS = [
    *((value, json.dumps(value, ensure_ascii=False,
                         separators=(",", ":")).encode()) for value in VALUES),
    ([typed("int", BIG)], b"[%d]" % BIG),
    *((raw(data, kind), data) for data, kind in SERIALIZED)]

# A field, and a value that the library refuses before it sends anything.
INVALID = {
    "boolean tenant": ("tenant", True),
    "boolean key": ("key", False),
    "float key": ("key", typed("float", 1.5)),
    "NaN ordering key": ("ordering_key", typed("float", "NaN")),
    "list ordering key": ("ordering_key", ["a"]),
    "NUL ordering key": ("ordering_key", "a\0b"),
    "NUL header": ("headers", {"X-A": "a\0b"}),
    "boolean header": ("headers", {"X-A": True}),
    "NaN payload": ("payload", {"a": [typed("float", "NaN")]}),
    "infinite payload": ("payload", typed("float", "Infinity")),
    "malformed JSON": ("payload", raw(b'1,"tenant":"other"')),
    "empty JSON": ("payload", raw(b"")),
    "NaN in JSON": ("payload", raw(b"[NaN]")),
    "Latin-1 JSON": ("payload", raw(b'"\xe9"')),
    "byte order mark": ("payload", raw(b"\xef\xbb\xbf{}")),
    "no endpoints": ("endpoint_ids", []),
    "text endpoints": ("endpoint_ids", "hook"),
    "text time": ("deliver_at", "tomorrow"),
    "empty lifetime": ("payload_lifetime", ""),
    "number lifetime": ("payload_lifetime", 3600),
}


def random_json(rng, depth=3):
    """JSON text that parsing and printing would change."""
    def string():
        text = "".join(rng.choices('"\\[]{},: \n\0aé😀', k=rng.randrange(6)))
        return json.dumps(text, ensure_ascii=rng.random() < 0.5)

    def values():
        return [rng.choice(["", " ", "\r\n\t"]) + random_json(rng, depth - 1)
                for _ in range(rng.randrange(4))]

    match rng.randrange(4 if depth else 2):
        case 0:
            return string()
        case 1:
            return rng.choice(["null", "true", "-0", "1.10", "1E2", "9" * 30])
        case 2:
            return f"[{' ,'.join(values())}]"
    return "{%s}" % ",".join(
        rng.choice(['"id"', '"data"', string()]) + f" :{value}"
        for value in values())
