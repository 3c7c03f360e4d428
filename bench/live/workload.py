"""The tenants and events, which are the same for every system."""
import base64
import hashlib
import json
import random
from typing import Any

TENANTS = 1000
EVENT_TYPE = "order.paid"
# The generator replaces the placeholder with the event's number. The result is
# the idempotency key, and identifies the payload at the receiver.
PLACEHOLDER = "#########"
KEY = f"seq-{PLACEHOLDER}"


def secret_of(tenant: int) -> str:
    digest = hashlib.sha256(b"%d" % tenant).digest()
    return "whsec_" + base64.b64encode(digest).decode()


def compact(value: object) -> str:
    return json.dumps(value, separators=(",", ":"))


def payload_of(tenant: int, size: int) -> dict[str, Any]:
    """An order of exactly `size` bytes."""
    rng = random.Random(tenant)
    order = {"id": KEY, "note": "", "items": [
        {"sku": rng.randbytes(16).hex(), "cents": rng.randrange(10000)}
        for _ in range(size // 128)]}
    return order | {
        "note": rng.randbytes(size).hex()[:size - len(compact(order))]}
