"""Rules: a payload goes after its lifetime, unless needed (payloads.md)."""
import math
from collections import defaultdict

from facts import GRACE, Violation
from observations import OPEN_STATES

# Stands for "about 20 seconds".
REMOVED_WITHIN = 30


def seconds(lifetime):
    if lifetime in (None, "0s"):
        return math.inf
    if lifetime == "delivered":
        return 0
    return int(lifetime[:-1]) * {"s": 1, "h": 3600}[lifetime[-1]]


def values_set(calls, since, until):
    """Those that may have been in force during the period."""
    before = [call.detail for call in calls if call.ended < since]
    return (before[-1:] or [None]) + [
        call.detail for call in calls
        if call.ended >= since and call.began <= until]


def shortest_lifetime(facts, event, since, until):
    tenant, installation = (
        values_set(facts.calls_by_action[action], since, until)
        for action in ("set_lifetime", "reload_all"))
    return min(seconds(event.payload_lifetime),
               *(seconds(own or default)
                 for own in tenant for default in installation))


def needed_between(facts, delivery, siblings):
    """The earliest and latest time at which it ceased to need the payload."""
    if delivery.state in OPEN_STATES or not delivery.attempts:
        return math.inf, math.inf
    ended = delivery.attempts[-1].ended
    # A replay has a need of its own.
    if delivery.state == "succeeded" or any(
            one.endpoint == delivery.endpoint and one.id > delivery.id
            for one in siblings):
        return ended, ended
    first = min((call.began for call in facts.calls(
        delivery.endpoint, "delete", "drain")), default=math.inf)
    last = min((call.ended for call in facts.calls(
        delivery.endpoint, "delete")), default=math.inf)
    return max(ended, first), max(ended, last)


def with_deliveries(facts, event_ids):
    deliveries = defaultdict(list)
    for delivery in facts.deliveries:
        deliveries[delivery.event].append(delivery)
    return [(facts.seen.events[one], tuple(deliveries[one]))
            for one in event_ids if one in facts.seen.events]


def removals_are_allowed(facts):
    expired = facts.seen.expired_payloads
    for event, deliveries in with_deliveries(facts, expired):
        # This is when the removal's transaction began.
        at = expired[event.id]
        lifetime = shortest_lifetime(facts, event, at - GRACE, at + GRACE)
        accepted = 0 if event.is_old else event.began
        if lifetime and at + 0.002 < accepted + lifetime:
            yield Violation("payload-early", f"{event.name} expired after "
                            f"{at - event.began:.3f} s of {lifetime}",
                            deliveries=deliveries)
        for one in deliveries:
            if at + GRACE < needed_between(facts, one, deliveries)[0]:
                yield Violation("payload-needed", f"{event.name} expired after "
                                f"{at - event.began:.3f} s", one.endpoint,
                                deliveries)


def overdue(facts, at):
    """The stored payloads whose last check should have begun before `at`."""
    changed = max((call.ended for action in ("set_lifetime", "reload_all")
                   for call in facts.calls_by_action[action]), default=0)
    for event, deliveries in with_deliveries(facts, facts.seen.stored_payloads):
        due = event.ended + shortest_lifetime(facts, event, math.inf, math.inf)
        released = max((needed_between(facts, one, deliveries)[1]
                        for one in deliveries), default=0)
        # Each wait is as long as the payload is overdue.
        latest = max(due, changed, 2 * released - event.began)
        # No scan goes back for an event that was backdated.
        if not event.is_old and latest + (latest - event.began) / 16 < at:
            yield event, deliveries


def removals_happen(facts):
    at = facts.seen.payloads_read_at
    for event, deliveries in overdue(facts, at - REMOVED_WITHIN):
        yield Violation("payload-kept", f"{event.name} ({event.id}) is stored "
                        f"after {at - event.began:.0f} s",
                        deliveries=deliveries)


RULES = [removals_are_allowed, removals_happen]
