"""Publish events to Postrider, and receive its webhooks."""
from .client import Client
from .errors import (ApiError, InputError, PostriderError, RequestError,
                     TransactionError, TransportError, VerificationError)
from .event import Event, Published, Raw
from .receiver import Delivery, verify
from .sql import (RECEIVED_TABLE, claim, claim_async, ensure_tenant,
                  ensure_tenant_async, publish, publish_async)

__all__ = [
    "ApiError", "Client", "Delivery", "Event", "InputError", "PostriderError",
    "Published", "RECEIVED_TABLE", "Raw", "RequestError", "TransactionError",
    "TransportError", "VerificationError", "claim", "claim_async",
    "ensure_tenant", "ensure_tenant_async", "publish", "publish_async",
    "verify",
]
