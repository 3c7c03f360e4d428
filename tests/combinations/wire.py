"""Decodes a webhook or broker message, as the manual describes them."""
import base64
import gzip
import hmac
import json
import re
import time
import zlib

from observations import Item, Request

SIGNING_KEY = b"test-only-signing-key-0123456789"
SECRET = "whsec_" + base64.b64encode(SIGNING_KEY).decode()
# The generator's JSON payloads are flat objects, or arrays of one.
EMBEDDED_PAYLOAD = re.compile(
    rb'"(?:data|payload)(?:":(\{[^}]*\}|\[[^]]*\])|_base64":"([^"]*)")')


def decoded(text):
    """incoming.md, "Compressed bodies": base64 has the compressed bytes."""
    payload = base64.b64decode(text)
    return gzip.decompress(payload) if payload[:2] == b"\x1f\x8b" else payload


def embedded_payloads(body):
    return [text or decoded(encoded)
            for text, encoded in EMBEDDED_PAYLOAD.findall(body)]


def format_of(headers, body):
    for name, mark in (("cloudevents", b'"specversion":'),
                       ("envelope", b'"event_name":'),
                       ("standard", b'"timestamp":')):
        if mark in body:
            return name
    return "cloudevents-binary" if "ce-id" in headers else "raw"


def number(value):
    return None if value is None else int(value)


def items_of(headers, body):
    if headers.get("content-encoding") == "gzip":
        body = gzip.decompress(body)
    payloads = embedded_payloads(body)
    if "x-postrider-batch-size" not in headers:
        return [Item(headers["webhook-id"],
                     int(headers["x-postrider-sequence"]),
                     number(headers.get("x-postrider-stream-sequence")),
                     payloads[0] if payloads else body)]
    return [Item(item.get("webhookid") or item["id"],
                 int(item.get("webhooksequence") or item["sequence"]),
                 number(item.get("streamsequence")
                        or item.get("stream_sequence")), payload)
            for item, payload in zip(json.loads(body), payloads, strict=True)]


def is_authentic(headers, body, family="webhook"):
    signed = f"{headers[family + '-id']}.{headers[family + '-timestamp']}."
    digest = hmac.digest(SIGNING_KEY, signed.encode() + body, "sha256")
    return ("v1," + base64.b64encode(digest).decode()
            in headers.get(family + "-signature", "").split())


def has_slack_signature(headers, body):
    signed = f"v0:{headers.get('x-slack-request-timestamp')}:".encode() + body
    digest = hmac.digest(SECRET.encode(), signed, "sha1")
    return headers.get("x-slack-signature") == "v0=" + digest.hex()


def decode(address, headers, body, method="POST"):
    """`address` is the path or routing key: ENDPOINT.REVISION."""
    arrived = time.time()
    endpoint = address.partition(".")[0]
    headers = {name.lower(): value for name, value in headers.items()}
    try:
        return Request(
            endpoint, items_of(headers, body),
            int(headers["webhook-timestamp"]), arrived,
            is_authentic=is_authentic(headers, body), traits={
                "address": address, "format": format_of(headers, body),
                "batch": "x-postrider-batch-size" in headers,
                "method": method,
                "template": headers.get("x-template", "").replace(
                    headers["webhook-id"], "${delivery_id}"),
                "label": headers.get("x-label"),
                "auth": headers.get("authorization", "").split(" ")[0].lower(),
                "svix": "svix-id" in headers
                and is_authentic(headers, body, "svix"),
                "slack": has_slack_signature(headers, body),
                "ed25519": "v1a," in headers.get("webhook-signature", ""),
                "http2": headers.get("x-protocol") == "HTTP/2.0",
                "certificate": "x-certificate" in headers})
    except (KeyError, ValueError, EOFError, gzip.BadGzipFile, zlib.error):
        return Request(endpoint, [], 0, arrived, is_authentic=False,
                       traits={"headers": headers, "body": body[:500]})
