"""Events, and the one encoding of them that both SQL and HTTP send."""
import base64
import json
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass
from datetime import date, datetime, timezone
from decimal import Decimal
from typing import Any, Literal, NoReturn
from uuid import UUID

from .errors import InputError

Id = str | int | UUID


@dataclass(frozen=True)
class Raw:
    """A payload that is already serialized. Text is sent as UTF-8."""

    data: bytes | str
    content_type: str = "application/json"


@dataclass(frozen=True)
class Event:
    """`payload` is JSON-encoded, even a string, unless it is `Raw`.

    `tenant` may be None only over HTTP, with a tenant's API key.
    """

    tenant: Id | None
    type: str
    payload: object
    _: KW_ONLY
    key: Id | None = None
    kind: Literal["event", "command"] | None = None
    endpoint_ids: Sequence[Id] | None = None
    ordering_key: Id | None = None
    headers: Mapping[str, str] | None = None
    correlation_id: Id | None = None
    producer: str | None = None
    schema_version: Id | None = None
    traceparent: str | None = None
    occurred_at: datetime | None = None
    deliver_at: datetime | None = None
    expires_at: datetime | None = None
    payload_lifetime: str | None = None


@dataclass(frozen=True)
class Published:
    """`id` is a UUID from SQL and `evt_…` over HTTP. The API takes both."""

    id: str
    duplicate: bool
    deliveries: int


def is_json(content_type: str) -> bool:
    return bool(re.match(r"(?i)[^;]*[/+]json *(;|$)", content_type))


def text_of(field: str, value: object) -> str:
    if isinstance(value, UUID):
        return str(value)
    if isinstance(value, int) and not isinstance(value, bool):
        return str(int(value))
    if not isinstance(value, str):
        raise InputError(f"{field} must be a string, an integer or a UUID, "
                         f"not {type(value).__name__}")
    if re.search(r"[\0\ud800-\udfff]", value):
        raise InputError(f"{field} contains NUL or an unpaired surrogate")
    return str.__str__(value)  # of an enum member, str() gives the name


def _time(field: str, value: object) -> str:
    if not isinstance(value, datetime) or value.utcoffset() is None:
        raise InputError(f"{field} must be a datetime with a time zone")
    return value.astimezone(timezone.utc).isoformat()


def _lifetime(field: str, value: object) -> str:
    # In SQL, an empty one would mean none.
    if not isinstance(value, str) or not value:
        raise InputError(f'{field} must be "delivered" or a duration such as '
                         '"7d"')
    return text_of(field, value)


def _ids(field: str, value: object) -> list[str]:
    if (not isinstance(value, Sequence) or isinstance(value, (str, bytes))
            or not value):
        raise InputError(f"{field} must be a list of at least one id")
    return [text_of(field, item) for item in value]


def _headers(field: str, value: object) -> dict[str, str]:
    if not isinstance(value, Mapping):
        raise InputError(f"{field} must be a mapping")
    return {text_of(field, name): text_of(field, text)
            for name, text in value.items()}


def _not_json(constant: str) -> NoReturn:
    raise ValueError(f"{constant} is not JSON")


def _json_string(value: object) -> str:
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, Decimal) and not value.is_finite():
        _not_json(str(value))
    if isinstance(value, (Decimal, UUID)):
        return str(value)
    _not_json(type(value).__name__)


def _payload(value: object) -> dict[str, str]:
    try:
        raw = value if isinstance(value, Raw) else Raw(json.dumps(
            value, ensure_ascii=False, allow_nan=False, separators=(",", ":"),
            default=_json_string))
        content_type = text_of("content_type", raw.content_type)
        data = raw.data.encode() if isinstance(raw.data, str) else raw.data
        if raw is value and is_json(content_type):
            json.loads(str(data, "utf-8"), parse_int=str,
                       parse_constant=_not_json)
        return {"payload_base64": base64.b64encode(data).decode(),
                "content_type": content_type}
    except (TypeError, ValueError, RecursionError) as error:
        raise InputError(f"payload must be JSON, or Raw with another content "
                         f"type: {error}") from None


_ENCODERS: dict[str, Callable[[str, object], object]] = {
    "endpoint_ids": _ids, "headers": _headers, "occurred_at": _time,
    "deliver_at": _time, "expires_at": _time, "payload_lifetime": _lifetime}


def encode(event: Event) -> dict[str, Any]:
    """The fields that are set. The server checks their syntax and sizes."""
    if not isinstance(event, Event):
        raise InputError(f"expected an Event, not {type(event).__name__}")
    return _payload(event.payload) | {
        field: _ENCODERS.get(field, text_of)(field, value)
        for field, value in vars(event).items()
        if field != "payload" and (value is not None or field == "type")}
