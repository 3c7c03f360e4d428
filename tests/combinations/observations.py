"""What a run observed from outside the nodes: the checker's only input.

All times are Unix times of the one machine that runs everything.
"""
import math
from dataclasses import dataclass, field

LEASE = 6
OPEN_STATES = ("scheduled", "queued", "retrying", "held")
REPORT_WITHIN = 30


@dataclass
class Call:
    """An API call, which took effect between `began` and `ended`."""
    action: str
    began: float
    ended: float
    status: int = 200
    endpoint: str = ""
    subject: str = ""  # a delivery or event id
    node: str = ""
    repeated: bool = False  # an earlier try got no response, or 503
    detail: object = ""

    @property
    def may_have_applied(self):
        return self.status < 300 or self.repeated


@dataclass
class Event:
    name: str  # its idempotency key, which the payload has in angle brackets
    payload: bytes
    type: str = "order.paid"
    key: str = "a"  # its ordering key, and `key` in a JSON payload
    account: str = "x"  # its header X-Account
    is_json: bool = True
    has_large_headers: bool = False
    deliver_at: float | None = None
    expires_at: float | None = None
    id: str = ""
    began: float = 0
    written: float = 0  # before `ended` if its transaction stayed open
    ended: float = 0  # for a source's event, when it was seen to exist
    position: int = 0  # among the events of one call
    is_old: bool = False  # backdated, so that retention may drop it
    is_immediate: bool = False
    source: str = ""  # the step's `via`, if a source published it
    payload_lifetime: str | None = None  # its own

    @property
    def is_large(self):
        return len(self.payload) > 2**20

    @property
    def is_object(self):
        """Some providers send a JSON array, in which a path finds nothing."""
        return self.is_json and self.payload.startswith(b"{")

    @property
    def has_fields(self):
        """For filters and ordering keys (incoming.md, "Compressed bodies")."""
        return self.is_json and self.source != "gzip"


@dataclass
class Row:
    """An outbox row that gets its outcome written back."""
    key: str
    marked_at: float | None = None
    has_failed: bool = False

    @property
    def state(self):
        return " and ".join(["marked"] * bool(self.marked_at)
                            + ["failed"] * self.has_failed) or "waiting"


@dataclass
class Item:
    """One delivery in a request."""
    delivery: str
    sequence: int = 0
    stream_sequence: int | None = None
    payload: bytes = b""


@dataclass(eq=False)
class Request:
    """A webhook or broker message, sent between `signed` and `arrived`."""
    endpoint: str
    items: list[Item]
    signed: int
    arrived: float
    answered: float = math.inf  # taken before the response is written
    status: int | str = 200  # or "hang", "reset", "broker"
    traits: dict = field(default_factory=dict)  # what it shows of the settings
    is_authentic: bool = True
    is_direct: bool = False  # it came through no proxy, nginx or RabbitMQ
    origin: str = ""  # the `url` of the script, if it came over HTTP
    is_proxied: bool = False  # known only without TLS

    @property
    def was_queued(self):
        """RabbitMQ confirmed it at some time before it arrived."""
        return self.status == "broker" and not self.is_direct

    def item(self, delivery):
        return next((item for item in self.items
                     if item.delivery == delivery.id), None)


@dataclass
class Credential:
    """An AWS key or a web identity token."""
    tenant: str
    service: str  # "sqs" or "sts"
    expires: float


@dataclass
class Login:
    """A tenant's message to SQS, or a request to STS for its role."""
    tenant: str
    service: str
    at: float  # when it was signed; for a token, when it arrived
    credential: Credential | None  # None if it was never issued


@dataclass
class Attempt:
    ended: float
    outcome: str = "succeeded"
    status: int | None = 200
    sent: bool = True
    final: bool = True
    reason: str = ""
    error: str = ""
    excerpt: str = ""
    node: str = ""


@dataclass(eq=False)
class Delivery:
    id: str
    event: str
    endpoint: str
    state: str = "succeeded"
    attempt_count: int = 1
    attempts: list[Attempt] = field(default_factory=list)


@dataclass
class Version:
    """An endpoint's settings, and the call that set them."""
    began: float
    ended: float
    settings: dict


@dataclass
class Report:
    """One reading of GET /v1/problems: the cause for each endpoint in it."""
    at: float
    causes: dict[str, str]
    faults: dict[str, str | None] = field(default_factory=dict)
    acknowledged: set[str] = field(default_factory=set)


@dataclass
class Counts:
    """One reading of everything that says how many events were missed."""
    # By endpoint, then by where it was read.
    endpoints: dict[str, dict[str, int]] = field(default_factory=dict)
    sums: dict[str, int] = field(default_factory=dict)
    # The endpoints for which a count was marked as a lower bound.
    capped: set[str] = field(default_factory=set)


@dataclass
class SourceCounts:
    """One reading of a source's missed events, by where they were read."""
    source: str
    unpublished: int  # its rows that have no event
    values: dict[str, int]


@dataclass
class Audit:
    """The last recovery, which no other rule sees; see `missed_audit`."""
    before: Counts
    after: Counts | None = None
    calls: list[Call] = field(default_factory=list)
    requests: list[Request] = field(default_factory=list)


@dataclass
class Observations:
    """Everything about one tenant. Endpoints go by their script names."""
    tenant: str
    paused_max: float = math.inf
    proxied_origins: set[str] = field(default_factory=set)
    proxy_resolves: bool = False
    versions: dict[str, list[Version]] = field(default_factory=dict)
    events: dict[str, Event] = field(default_factory=dict)
    # What was handed to sources, and the events that each key has in the end.
    sourced: dict[str, Event] = field(default_factory=dict)
    event_ids: dict[str, list[str]] = field(default_factory=dict)
    # By event id: when a payload expired, and which ones remained.
    expired_payloads: dict[str, float] = field(default_factory=dict)
    stored_payloads: list[str] = field(default_factory=list)
    payloads_read_at: float = 0
    rows: list[Row] = field(default_factory=list)
    calls: list[Call] = field(default_factory=list)
    requests: list[Request] = field(default_factory=list)
    logins: list[Login] = field(default_factory=list)
    deliveries: list[Delivery] = field(default_factory=list)
    health: dict[str, dict] = field(default_factory=dict)
    reports: list[Report] = field(default_factory=list)
    # The endpoints that were to be deleted once drained, and still exist.
    draining: set[str] = field(default_factory=set)
    # Per endpoint: the time and new state of each health transition.
    transitions: dict[str, list] = field(default_factory=dict)
    operations: list[dict] = field(default_factory=list)
    # When a delivering node was killed, or logged that it lost its leases.
    crashes: list[float] = field(default_factory=list)
    # The endpoint and time of each batch split, or of a gap in the log.
    splits: list[tuple[str, float]] = field(default_factory=list)
    # The endpoints for which an incident was announced.
    incidents: set[str] = field(default_factory=set)
    audit: Audit | None = None
    # While retries wait: the counts, and what each receiver has only refused.
    waiting: tuple[Counts, dict[str, set[str]]] | None = None
    # Sources are shared, so only the first tenant has these.
    source_counts: list[SourceCounts] = field(default_factory=list)
