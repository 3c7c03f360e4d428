"""Rules: streams keep their order and their sequence numbers."""
import math
from collections import defaultdict

from facts import response_of, violation
from settings import WEBHOOKS
from skipped_members import may_be_skipped

# Each delivery is compared with this many neighbours on either side.
NEIGHBOURS = 40


def key_of(settings, event):
    return {"endpoint": None,
            "event": None if event.source in WEBHOOKS else event.key,
            "header:X-Account": event.account,
            "json:/key": event.key if event.has_fields and event.is_object
            else None}[settings["ordering_key"]]


class Entry:
    """A published delivery in its stream, until an operator reopened it."""

    def __init__(self, facts, delivery):
        self.delivery, self.endpoint = delivery, delivery.endpoint
        self.event = facts.event(delivery)
        self.joined = max(self.event.began, self.event.deliver_at or 0)
        reopened = min((call.began for call in facts.reopenings(delivery)),
                       default=math.inf)
        self.requests = [request for request in facts.requests[delivery.id]
                         if request.arrived < reopened]
        # Any other request may have arrived after the node had given it up.
        self.confirmed = [request for request in facts.confirmed(delivery)
                          if request.arrived < reopened]
        self.first = self.requests[0] if self.requests else None
        self.item = self.first and self.first.item(delivery)
        self.first_was_answered = bool(
            delivery.attempts and response_of(delivery.attempts[0]))


def streams(facts):
    """Lists of entries with one ordering key, per endpoint and per group."""
    found = defaultdict(list)
    for delivery in facts.originals.values():
        entry = Entry(facts, delivery)
        if not entry.first:
            continue
        event = entry.event
        # scheduling.md, "Scheduled deliveries": the key at the due time counts.
        versions = facts.settings(
            entry.endpoint, event.began,
            entry.first.arrived if event.deliver_at else event.began)
        # events.md, "Passing the queue".
        if event.is_immediate and not all(
                settings["ordering"] == "strict" or settings["commit_order"]
                or settings["stream_sequence"] for settings in versions):
            continue
        if len({settings["ordering_key"] for settings in versions}) == 1:
            settings = versions[0]
            for scope in {entry.endpoint, settings["order_group"]} - {None}:
                found[scope, settings["ordering_key"],
                      key_of(settings, event)].append(entry)
    for (scope, *_), entries in found.items():
        yield scope, sorted(entries, key=lambda entry: entry.joined)


def published_before(first, second):
    """reliability.md, "Guarantees"; scheduling.md, "Scheduled deliveries"."""
    a, b = first.event, second.event
    if a.began == b.began:
        # A call may be committed in parts, on either side of its due time.
        return a.position < b.position and not (
            a.deliver_at and a.deliver_at < a.ended)
    # sources.md, "Order"; queues.md, "Guarantees".
    if a.source and a.source == b.source:
        return a.began < b.began
    if a.deliver_at:
        return bool(b.deliver_at) and max(
            a.deliver_at, a.ended, b.ended) < b.deliver_at
    return a.ended < second.joined


def overtakes(request, earlier):
    """Whether `request` arrived before `earlier` did, for certain."""
    # The consumer of the broker's queue lags behind the HTTP receiver.
    if earlier.was_queued and not request.was_queued:
        return request.arrived < earlier.signed
    return request.arrived < earlier.arrived


def disorders(facts, a, b):
    """The rules that would be broken if `a` had to precede `b`.

    Yields each with the request of `b` and the time until which it matters.
    """
    if a.first is b.first:
        if a.first.items.index(a.item) > a.first.items.index(b.item):
            yield "order", b.first, a.first.arrived
    elif a.first_was_answered and overtakes(b.first, a.first):
        yield "order", b.first, a.first.arrived
    elif (a.first_was_answered and a.requests == a.confirmed
          and not a.first.was_queued
          and a.first.arrived < b.first.arrived < a.first.answered):
        yield "overlap", b.first, a.first.answered
    elif a.confirmed and b.first.arrived < a.confirmed[-1].arrived:
        for request in b.requests:
            # ordering.md, "Strict ordering": a crash repeats the last ones.
            if (overtakes(request, a.confirmed[-1])
                    and not request.item(a.delivery)
                    and not facts.near_crash(request)):
                yield "strict-order", request, request.arrived
                break
    last = max(a.first.arrived, b.first.arrived)
    if a.item.sequence >= b.item.sequence:
        yield "sequence", b.first, last
    if (a.item.stream_sequence or 0) >= (b.item.stream_sequence or math.inf):
        yield "stream-sequence", b.first, last


def is_promised(facts, rule, a, b, request, until):
    """Whether the settings of both endpoints promise this kind of order."""
    since = min(a.event.began, b.event.began)
    versions = [settings for endpoint in {a.endpoint, b.endpoint}
                for settings in facts.settings(endpoint, since, until)]

    def values(name):
        return {settings[name] for settings in versions}

    # ordering.md, "Strict ordering": after a change, new events may pass.
    if values("ordering") not in ({"fifo"}, {"strict"}):
        return False
    if not published_before(a, b) and values("commit_order") != {True}:
        return False
    # ordering.md, "Order groups": joining or leaving starts another series.
    if len(values("order_group")) > 1 and (
            a.endpoint != b.endpoint or rule == "stream-sequence"):
        return False
    if rule == "sequence" or (
            a.endpoint == b.endpoint and rule != "strict-order"):
        return True
    if values("ordering") == {"fifo"}:
        return rule != "strict-order" and not may_be_skipped(
            facts, a.endpoint, b.event.began, request.arrived)
    # ordering.md, "Strict ordering": the gap timeout bounds the wait.
    gap = min(value or math.inf for value in values("gap_timeout_seconds"))
    return request.arrived < since + gap


def order(facts):
    for scope, entries in streams(facts):
        for index, b in enumerate(entries):
            broken = {}
            for a in entries[max(0, index - NEIGHBOURS):index + NEIGHBOURS]:
                if a.endpoint == b.endpoint != scope or not (
                        published_before(a, b)
                        or a.item.sequence < b.item.sequence):
                    continue
                for rule, request, until in disorders(facts, a, b):
                    if rule not in broken and is_promised(
                            facts, rule, a, b, request, until):
                        broken[rule] = a
            for rule, a in broken.items():
                yield violation(rule, f"{b.event.name} did not follow "
                                f"{a.event.name}", b.delivery, a.delivery)


def numbers_of(facts, delivery):
    return {request.item(delivery).stream_sequence
            for request in facts.requests[delivery.id]}


def numbers_are_kept(facts):
    for delivery in facts.deliveries:
        versions = facts.settings(delivery.endpoint,
                                  facts.event(delivery).began)
        numbers = numbers_of(facts, delivery)
        if len(numbers - {None}) > 1 and len(
                {settings["order_group"] for settings in versions}) == 1:
            yield violation("renumbered", f"numbered {numbers}", delivery)
        if None in numbers and all(
                settings["stream_sequence"] and settings["ordering"] != "none"
                for settings in versions):
            yield violation("unnumbered", "has no stream sequence", delivery)


def numbered_streams(facts):
    """The deliveries of each stream that was numbered one way throughout."""
    members = defaultdict(set)
    for endpoint in facts.seen.versions:
        for settings in facts.settings(endpoint):
            members[settings["order_group"] or endpoint].add(endpoint)
    for endpoints in members.values():
        versions = [settings for endpoint in endpoints
                    for settings in facts.settings(endpoint)]
        if all(settings["stream_sequence"] and settings["ordering"] != "none"
               and settings["order_group"] == versions[0]["order_group"]
               and settings["ordering_key"] == versions[0]["ordering_key"]
               for settings in versions):
            by_key = defaultdict(list)
            for one in facts.deliveries:
                if one.endpoint in endpoints:
                    by_key[key_of(versions[0], facts.event(one))].append(one)
            yield from by_key.values()


def numbers_are_dense(facts):
    for deliveries in numbered_streams(facts):
        owners = {}
        for delivery in deliveries:
            for number in numbers_of(facts, delivery) - {None}:
                if owners.setdefault(number, delivery) is not delivery:
                    yield violation("number-reused", f"both have {number}",
                                    delivery, owners[number])
        # ordering.md, "Strict ordering": a gap is a failed or cancelled one.
        unseen = sum(not facts.requests[one.id] for one in deliveries)
        gaps = sorted(set(range(1, max(owners, default=0))) - set(owners))
        if len(gaps) > unseen:
            yield violation(
                "number-skipped", f"{len(gaps)} gaps ({gaps[:8]}) but only "
                f"{unseen} unsent deliveries",
                owners[min(number for number in owners if number > gaps[0])])


RULES = [order, numbers_are_kept, numbers_are_dense]
