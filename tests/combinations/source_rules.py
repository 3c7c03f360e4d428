"""Rules: a source publishes each row or message once, and writes back truly."""
from collections import defaultdict

from facts import Violation
from observations import OPEN_STATES


def one_event_each(facts):
    for key, event in facts.seen.sourced.items():
        ids = facts.seen.event_ids.get(key, [])
        if len(ids) != 1:
            yield Violation("republished" if ids else "lost",
                            f"{key} from {event.source} has the events {ids}")


def outcome_at_endpoint(deliveries):
    """Of an event's delivery to one endpoint, and its replays."""
    if any(one.state == "succeeded" for one in deliveries):
        return "accepted"
    if any(one.state in OPEN_STATES for one in deliveries):
        return "open"
    reasons = [attempt.reason for attempt in deliveries[-1].attempts]
    return "deleted" if reasons[-1:] == ["endpoint_deleted"] else "failed"


def due_state(outcomes):
    """write-back.md, "Outcomes"."""
    if "open" in outcomes:
        return "waiting"
    return ("failed" if "failed" in outcomes or outcomes == {"deleted"}
            else "marked")


def rows_with_deliveries(facts):
    """Each published row, with the deliveries to each of its endpoints."""
    by_event = defaultdict(lambda: defaultdict(list))
    for one in facts.deliveries:
        if (one.event, one.endpoint) in facts.originals:
            by_event[one.event][one.endpoint].append(one)
    for row in facts.seen.rows:
        if event := facts.seen.sourced[row.key].id:
            yield row, list(by_event[event].values())


def rows_show_outcomes(facts):
    for row, endpoints in rows_with_deliveries(facts):
        due = due_state(set(map(outcome_at_endpoint, endpoints)))
        # An open delivery is reported as stuck; its row may have failed before.
        if row.state != due and (due != "waiting" or row.marked_at):
            yield Violation("write-back",
                            f"{row.key} is {row.state}, not {due}",
                            deliveries=tuple(sum(endpoints, [])))


def accepted_by(facts, request, at):
    # The consumer of the broker's queue lags behind the confirmation.
    return (request.signed <= at if request.status == "broker"
            else facts.may_have_succeeded(request) and request.arrived <= at)


def marks_follow_acceptance(facts):
    for row, endpoints in rows_with_deliveries(facts):
        for deliveries in endpoints:
            if (row.marked_at and outcome_at_endpoint(deliveries) == "accepted"
                    and not any(accepted_by(facts, request, row.marked_at)
                                for one in deliveries
                                for request in facts.requests[one.id])):
                yield Violation("marked-early", f"{row.key} was marked before "
                                "it was accepted", deliveries=tuple(deliveries))


RULES = [one_event_each, rows_show_outcomes, marks_follow_acceptance]
