"""Prints pydantic.jsonl: schemas, and payloads with pydantic 2's verdicts."""
import json
from datetime import datetime, timedelta
from decimal import Decimal
from enum import Enum
from ipaddress import IPv6Address
from typing import Annotated, Generic, Literal, TypeVar
from uuid import UUID

from pydantic import (BaseModel, EmailStr, Field, HttpUrl, TypeAdapter,
                      ValidationError)

T = TypeVar("T")


class Status(str, Enum):
    OPEN = "open"
    PAID = "paid"


class Card(BaseModel):
    method: Literal["card"]
    last4: str = Field(pattern=r"^(?P<digits>\d{4})$")


class Transfer(BaseModel, extra="forbid"):
    method: Literal["transfer"]
    bank: str = Field(pattern=r"(?i)^[a-z]+$")


class Order(BaseModel):
    payment: Card | Transfer = Field(discriminator="method")
    status: Status = Field(Status.OPEN, description="State", deprecated=True)
    note: str = Field("", json_schema_extra={"pii": True})


class Page(BaseModel, Generic[T]):
    items: list[T]
    next: "Page[T] | None" = None


CARD = {"method": "card", "last4": "4242"}
MODELS = [
    (Order, [{"payment": CARD}, {"payment": CARD, "status": "lost"},
             {"payment": {"method": "transfer", "bank": "ABc"}},
             {"payment": CARD | {"method": "transfer", "bank": "a"}}]),
    (Page[int], [{"items": [1], "next": {"items": [], "next": None}},
                 {"items": [], "next": {"items": ["a"]}}]),
    (tuple[int, str], [[1, "a"], [1, 2], [1, "a", 3]]),
    (dict[Status, set[int]], [{"open": [1, 2]}, {"lost": []}]),
    (Annotated[Decimal, Field(max_digits=38, decimal_places=18)],
     ["10.50", 3, None]),
    (datetime, ["2026-01-02T03:04:05Z", "2026-02-30T03:04:05Z"]),
    (timedelta, ["PT1.5S", []]),
    (IPv6Address, ["::", "1::", "::ffff:192.0.2.1", "1:2:3:4:5:6:7:8",
                   "1:2:3:4:5:6:7::", "1::2::3", "1:2:3:4::5:6:7:8", "1:"]),
    (UUID | EmailStr | HttpUrl, ["a@example.com", "https://example.com", "a"]),
]

for model, payloads in MODELS:
    adapter = TypeAdapter(model)
    case = {"schema": adapter.json_schema(), "valid": [], "invalid": []}
    for payload in payloads:
        try:
            adapter.validate_json(json.dumps(payload))
            case["valid"].append(payload)
        except ValidationError:
            case["invalid"].append(payload)
    print(json.dumps(case))
