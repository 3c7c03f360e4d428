"""Rules: the counts of missed events equal what receivers lack (recovery.md).

What a receiver lacks follows from its own requests. The history only says which
delivery belongs to which event, and when and why it ended.
"""
from collections import defaultdict
from dataclasses import dataclass, field

from facts import Violation
from observations import OPEN_STATES

# The API gives times in whole milliseconds.
PRECISION = 0.002


@dataclass
class Lack:
    """The ids of the events that a recovery must send, and that it may."""
    certain: set[str] = field(default_factory=set)
    possible: set[str] = field(default_factory=set)


def was_accepted(facts, deliveries):
    return any(request.status == "broker" or facts.may_have_succeeded(request)
               for one in deliveries for request in facts.requests[one.id])


def is_dismissed(facts, delivery, margin, *actions):
    return any(delivery.attempts[-1].ended + margin < call.detail
               for call in facts.calls(delivery.endpoint, *actions)
               if call.status < 300)


def can_be_sent(facts, last):
    """The audit begins after every `expires_at`."""
    return (not facts.event(last).expires_at
            and last.attempts[-1].reason != "withdrawn"
            and not is_dismissed(facts, last, PRECISION, "dismiss"))


def lacks(facts):
    """By endpoint, without those that are deleted or have an open delivery."""
    chains = defaultdict(list)
    for one in facts.deliveries:
        chains[one.endpoint, one.event].append(one)
    found = {endpoint: Lack() for endpoint in facts.seen.versions
             if not facts.calls(endpoint, "delete", "drain")
             and not any(one.endpoint == endpoint and one.state in OPEN_STATES
                         for one in facts.deliveries)}
    stored = set(facts.seen.stored_payloads)
    for (endpoint, event), deliveries in chains.items():
        last = deliveries[-1]
        if not (endpoint in found and event in stored
                and can_be_sent(facts, last)):
            continue
        accepted = was_accepted(facts, deliveries)
        if accepted and any(one.state == "succeeded" for one in deliveries):
            continue
        found[endpoint].possible.add(event)
        # reliability.md, "Duplicates": the response to an accepted request can
        # be lost. Retention can drop a backdated event at any time.
        if not (accepted or facts.event(last).is_old
                or is_dismissed(facts, last, -PRECISION, "dismiss",
                                "maybe_dismiss")):
            found[endpoint].certain.add(event)
    return found


def miscounts(counts, expected):
    """`expected` has the `Lack` of each endpoint that can be checked."""
    for endpoint, lack in expected.items():
        values = counts.endpoints[endpoint]
        is_capped = endpoint in counts.capped
        least = 0 if is_capped else len(lack.certain)
        if (len(set(values.values())) > 1 and not is_capped or not all(
                least <= one <= len(lack.possible) for one in values.values())):
            yield Violation("miscounted", f"its receiver lacks {least} to "
                            f"{len(lack.possible)} events, but the counts are "
                            f"{values}", endpoint)
    total = sum(values["condition"] for values in counts.endpoints.values())
    if set(counts.sums.values()) - {total}:
        yield Violation("miscounted", f"the endpoints have missed {total} "
                        f"events, but the sums are {counts.sums}")


def nothing_lacks(facts):
    return {endpoint: Lack() for endpoint in lacks(facts)}


def counts_equal_what_receivers_lack(facts):
    if audit := facts.seen.audit:
        yield from miscounts(audit.before, lacks(facts))
        for found in miscounts(audit.after, nothing_lacks(facts)):
            found.message = f"after the last recovery, {found.message}"
            yield found


def miscounted_retries(counts, refused):
    for found in miscounts(counts, {endpoint: Lack(ids, ids)
                                    for endpoint, ids in refused.items()}):
        found.message = f"while retries wait, {found.message}"
        yield found


def waiting_retries_are_counted(facts):
    if facts.seen.waiting:
        yield from miscounted_retries(*facts.seen.waiting)


def miscounted_rows(counts):
    if set(counts.values.values()) != {counts.unpublished}:
        yield Violation("miscounted", f"the source {counts.source} has "
                        f"{counts.unpublished} unpublished rows, but the "
                        f"counts are {counts.values}")


def failed_rows_are_counted(facts):
    for counts in facts.seen.source_counts:
        yield from miscounted_rows(counts)


def recovery_sends_what_was_counted(facts):
    if not (audit := facts.seen.audit):
        return
    for call in audit.calls:
        if call.status >= 300:
            yield Violation("api-error", f"{call.action} got {call.status}: "
                            f"{call.detail}", call.endpoint)
    events = {one.id: one.event for one in facts.deliveries}
    for endpoint, lack in lacks(facts).items():
        sent = {events.get(item.delivery, item.delivery)
                for request in audit.requests if request.endpoint == endpoint
                for item in request.items}
        for wrong, text in ((lack.certain - sent, "left out {} missed events"),
                            (sent - lack.possible, "sent {} other events")):
            if wrong:
                yield Violation(
                    "misrecovered", "the recovery " + text.format(len(wrong)),
                    endpoint, tuple(one for one in facts.deliveries
                                    if one.endpoint == endpoint
                                    and one.event == min(wrong)))


RULES = [counts_equal_what_receivers_lack, waiting_retries_are_counted,
         failed_rows_are_counted, recovery_sends_what_was_counted]
