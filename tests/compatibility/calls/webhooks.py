"""The requests that each signature scheme, format and profile sends."""
import hmac
import re
from base64 import b64decode, b64encode
from typing import Any

from harness import Webhook
from transcript import Session, parsed

from .api import SECRET

# Parsing and serializing this JSON would change its bytes.
PAYLOAD = '{ "total":1.50, "name" : "Zoë \\u00e9"}'.encode()
FULL = {"ordering_key": "order-1", "correlation_id": "checkout ü",
        "producer": "shop", "schema_version": "2", "headers": {"X-Shop": "a"},
        "occurred_at": "2001-02-03T04:05:06Z",
        "traceparent": f"00-{'1' * 32}-{'2' * 16}-01"}
HEX_ID = r"\b(?!1{32})[0-9a-f]{32}\b"  # but not the trace id of FULL
FORMATS = "raw", "envelope", "standard", "cloudevents", "cloudevents-binary"


def described(request: Webhook) -> dict[str, Any]:
    """Replaces each signature by its formula, and other varying numbers."""
    headers = dict(request.headers)
    stamp = re.search(r"\bt=(\d+),", " ".join(headers.values()))
    # Without a stamp, "t.body" also names a signature of the body alone.
    prefixes = {"body": "", "t.body": stamp and f"{stamp[1]}.",
                "id.timestamp.body": f"{headers.get('webhook-id')}."
                                     f"{headers.get('webhook-timestamp')}."}
    if "svix-id" in headers:
        prefixes["svix-id.timestamp.body"] = (
            f"{headers['svix-id']}.{headers['svix-timestamp']}.")
    if time := headers.get("X-Slack-Request-Timestamp"):
        prefixes["v0:timestamp:body"] = f"v0:{time}:"
    keys = {"text": SECRET.encode(), "key": b64decode(SECRET[6:])}
    known = {}
    for signed, prefix in prefixes.items():
        for name, key in keys.items():
            for algorithm in "sha1", "sha256", "sha512":
                digest = hmac.digest(
                    key, (prefix or "").encode() + request.body, algorithm)
                formula = f"{algorithm}({name}, {signed})"
                known[digest.hex()] = f"<hex {formula}>"
                known[digest.hex().upper()] = f"<upper hex {formula}>"
                known[b64encode(digest).decode()] = f"<base64 {formula}>"

    def steady(value: str) -> str:
        if value == headers.get("X-Postrider-Sequence"):
            return "<sequence>"
        for signature, formula in known.items():
            value = value.replace(signature, formula)
        value = re.sub(HEX_ID, "<hex id>", value)
        value = re.sub(r"\b[12]\d{12}\b", "<milliseconds>", value)
        return re.sub(r"\b[12]\d{9}\b", "<seconds>", value)

    body = request.body.replace(PAYLOAD, b'"<payload>"').decode("latin-1")
    body = re.sub(r'("(?:webhook)?sequence":)("?)\d+\2', r'\1"<\2number\2>"',
                  body).replace('<"number">', "<text>")
    body = re.sub(r'(?<="timestamp":)\d{10}\b', '"<seconds>"', body)
    body = re.sub(HEX_ID, "<hex id>", body)
    return {"headers": {name: steady(value) for name, value in headers.items()
                        if name != "Content-Length"}, "body": parsed(body)}


def deliver(s: Session, fields: dict[str, Any], *kinds: str) -> None:
    """Sends events of the given kinds to an endpoint with `fields`."""
    name = f"{s.tenant}{len(s.calls)}"
    s.endpoint(name, secret=SECRET, **fields)
    for kind in kinds:
        payload, content_type, metadata = {
            "full": (PAYLOAD, "application/json", FULL | {"id": name}),
            "plain": (PAYLOAD, "application/json", {}),
            "text": (b"<a/>", "text/xml", {}),
            "binary": (b"\0\xff", "application/octet-stream", {})}[kind]
        s.api.call("POST", "/v1/events?wait=60s", {
            "tenant": s.tenant, "type": name, "content_type": content_type,
            "payload_base64": b64encode(payload).decode(), **metadata})
        request = s.received[-1]
        assert request.path == f"/{name}", (fields, kind)
        s.note(f"{kind} event to {fields}", described(request))


def signatures(s: Session) -> None:
    deliver(s, {}, "full", "plain", "binary")
    for signature in ("header=X-Hub prefix=sha256=", "header=X-Hmac base64",
                      "header=X-Hmac sha512", "v1 header=X-Signature stamp=s",
                      "header=X-Signature stamp=ms", "shop"):
        deliver(s, {"signature": signature}, "plain")
    deliver(s, {"headers": {"X-Api-Key": "a"}, "auth": {
        "type": "basic", "username": "user", "password": "test"}}, "plain")


def formats(s: Session) -> None:
    for name in FORMATS:
        deliver(s, {"format": name}, "full", "plain", "text", "binary")


def profiles(s: Session) -> None:
    for name in "shop", "railhook-out", "railhook-in", "relay", "messages":
        s.http("GET", f"/v1/endpoints/{s.endpoint('none', profile=name)}")
        deliver(s, {"profile": name}, "full", "plain")
    deliver(s, {"profile": "railhook-out", "ordering": "strict"}, "plain")


def batches(s: Session) -> None:
    for name in FORMATS[:-1]:
        deliver(s, {"format": name, "batch": {}, "stream_sequence": True},
                "full", "binary")


def schemes(s: Session) -> None:
    for signature in (
            "v1 svix", "github", "stripe", "shopify", "slack",
            "github header=X-Hub-Signature sha1 prefix=sha1=",
            "header=X-Sig upper_hex key=standard id_header=X-Id",
            "header=X-Sig signed=${timestamp}.${body} separator=; "
            "value=t=${timestamp},h=${signature} timestamp_header=X-Time"):
        deliver(s, {"signature": signature}, "plain")


def templates(s: Session) -> None:
    for template in (
            {"headers": {"X-Topic": "${tenant}/${kind}", "User-Agent": "Acme",
                         "X-Name": "${payload.name}",
                         "X-Key": "${ordering_key | optional}"},
             "body": {"text": "${payload.name | truncate:2}: ${payload.total}",
                      "note": "${payload.note | default:'none'}",
                      "id": "${event_key | or:event_id | uuid}",
                      "attempt": "${attempt_number}"}},
            {"set": {"source.kind": "${kind}"}},
            {"content_type": "application/x-www-form-urlencoded",
             "body": {"name": "${payload.name}"}}):
        deliver(s, {"template": template}, "full", "plain")
    deliver(s, {"format": "envelope-typed"}, "full", "plain", "binary")


def successors(s: Session) -> None:
    for name in ("svix", "shopware", "railhook", "railhook-forward",
                 "outbox-relay", "gember"):
        deliver(s, {"profile": name}, "full", "plain")
