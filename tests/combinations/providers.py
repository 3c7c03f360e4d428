"""Webhooks as providers write and sign them (incoming.md, "Providers")."""
import base64
import hmac
import time
from urllib.parse import parse_qsl, urlencode

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from webhook_case import SECRET, github, hex_mac, stripe

# Signed, but never called. It makes one signature valid on every node.
PUBLIC_URL = "https://127.0.0.1/hooks"
SENDGRID_KEY = ec.generate_private_key(ec.SECP256R1())
SETTINGS = {
    "adyen": {"secret": SECRET.encode().hex()},
    "basic": {"secret": f"user:{SECRET}", "id_field": "id"},
    "token": {"id_field": "id"},
    "hubspot": {"public_url": PUBLIC_URL, "type_prefix": "order"},
    "meta": {"verify_token": "test"},
    "sendgrid": {"type_prefix": "order",
                 "secret": SENDGRID_KEY.public_key().public_bytes(
                     serialization.Encoding.PEM,
                     serialization.PublicFormat.SubjectPublicKeyInfo).decode()},
    "square": {"public_url": PUBLIC_URL},
    "twilio": {"public_url": PUBLIC_URL}}
# What a provider adds to a JSON payload.
FIELDS = {"adyen": '"type":"{type}",', "meta": '"object":"{type}",',
          "square": '"event_id":"{name}","type":"{type}",',
          "stripe": '"id":"{name}","type":"{type}",',
          "basic": '"id":"{name}","type":"{type}",',
          "token": '"id":"{name}","type":"{type}",',
          "hubspot": '"attemptNumber":0,'}


def source_settings(provider):
    return {"provider": provider, "secret": SECRET,
            "max_body_bytes": 3 * 2**20} | SETTINGS.get(provider, {})


def reshape(provider, event):
    """Gives a JSON event the provider's kind of payload."""
    fields = FIELDS.get(provider, "").format(name=event.name, type=event.type)
    event.payload = b"{" + fields.encode() + event.payload[1:]
    if provider in ("sendgrid", "hubspot"):
        event.payload, event.type = b"[%b]" % event.payload, "order.batch"
    elif provider == "twilio":
        event.is_json = False
        event.payload = urlencode(
            {"To": f"<{event.name}>", "EventType": event.type,
             "Body": event.payload}, safe="<>").encode()


def base64_mac(message, algorithm="sha256"):
    return base64.b64encode(hmac.digest(SECRET.encode(), message, algorithm))


def signed_headers(provider, event, body):
    url = PUBLIC_URL.encode()
    match provider:
        case "github":
            # Two hooks get each GUID, and each has an event of its own.
            guid, hook = divmod(event.position, 2)
            return github(body, SECRET, f"{event.began}-{guid}", event.type) | {
                "X-GitHub-Hook-ID": str(hook + 1)}
        case "basic":
            return {"Authorization":
                    b"Basic " + base64.b64encode(f"user:{SECRET}".encode())}
        case "token":
            return {"Authorization": f"Bearer {SECRET}"}
        case "stripe":
            return stripe(body)
        case "shopify":
            return {"X-Shopify-Hmac-Sha256": base64_mac(body),
                    "X-Shopify-Webhook-Id": event.name,
                    "X-Shopify-Topic": event.type}
        case "twilio":
            fields = "".join(name + value for name, value
                             in sorted(parse_qsl(body.decode()))).encode()
            return {"X-Twilio-Signature": base64_mac(url + fields, "sha1"),
                    "I-Twilio-Idempotency-Token": event.name,
                    "Content-Type": "application/x-www-form-urlencoded"}
        case "square":
            return {"X-Square-HmacSha256-Signature": base64_mac(url + body)}
        case "adyen":
            return {"HmacSignature": base64_mac(body)}
        case "meta":
            return {"X-Hub-Signature-256": "sha256=" + hex_mac(body)}
        case "hubspot":
            now = b"%d" % (time.time() * 1000)
            return {"X-HubSpot-Request-Timestamp": now,
                    "X-HubSpot-Signature-v3":
                    base64_mac(b"POST" + url + body + now)}
        case "sendgrid":
            now = b"%d" % time.time()
            signature = SENDGRID_KEY.sign(now + body, ec.ECDSA(hashes.SHA256()))
            return {"X-Twilio-Email-Event-Webhook-Timestamp": now,
                    "X-Twilio-Email-Event-Webhook-Signature":
                    base64.b64encode(signature)}
    raise ValueError(provider)


def webhook(provider, event, is_retry):
    """Returns the body and the headers."""
    body = event.payload
    if is_retry:
        body = body.replace(b'"attemptNumber":0', b'"attemptNumber":1')
    return body, {"Content-Type": "application/json"} | signed_headers(
        provider, event, body)
