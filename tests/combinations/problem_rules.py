"""Problems are reported in time, and clear (docs/conditions.md).

Time is counted in reports, which are at least a second apart.
"""
import math

from facts import Violation, violation
from observations import REPORT_WITHIN


def reports_between(facts, since, until=math.inf):
    return [one for one in facts.seen.reports if since < one.at < until]


def names(reports, endpoint):
    return any(endpoint in one.causes for one in reports)


def waits_are_reported(facts):
    for delivery in filter(facts.is_original, facts.deliveries):
        event = facts.event(delivery)
        end = next((one.ended for one in delivery.attempts
                    if one.final or one.reason), math.inf)
        reports = reports_between(
            facts, max(event.ended, event.deliver_at or 0), end)
        if not facts.calls(delivery.endpoint, "delete") and not all(
                names(reports[n - REPORT_WITHIN:n], delivery.endpoint)
                for n in range(REPORT_WITHIN, len(reports) + 1)):
            yield violation("unreported", "waited without a problem", delivery)


def losses_are_reported(facts):
    for delivery in facts.deliveries:
        if (not facts.seen.reports or delivery.state != "failed"
                or not delivery.attempts
                or facts.calls(delivery.endpoint, "delete", "drain")):
            continue
        end = delivery.attempts[-1].ended
        # A replay or enabling says that the loss is dealt with.
        if any(call.ended > end - 1
               for call in facts.calls(delivery.endpoint, "enable")) or any(
                other.id > delivery.id and other.event == delivery.event
                and other.endpoint == delivery.endpoint
                for other in facts.deliveries):
            continue
        if not names(reports_between(facts, end)[:REPORT_WITHIN],
                     delivery.endpoint):
            yield violation("unreported", "was dead-lettered without a problem",
                            delivery)


def ends_with_a_failure(facts, endpoint):
    attempts = [attempt for delivery in facts.deliveries
                if delivery.endpoint == endpoint
                for attempt in delivery.attempts
                if attempt.outcome != "cancelled"
                and (attempt.sent or attempt.reason != "expired")]
    last = max((attempt.ended for attempt in attempts), default=0)
    return any(attempt.outcome == "failed" and attempt.ended == last
               for attempt in attempts)


def problems_clear(facts):
    seen = facts.seen
    for endpoint, cause in seen.reports[-1].causes.items() if seen.reports \
            else ():
        health = seen.health.get(endpoint, {})
        is_stopped = health.get("paused") or health.get("state") != "healthy"
        if cause in ("operator", "circuit_open") and is_stopped:
            continue
        if cause in ("dead_letters", "errors") and ends_with_a_failure(
                facts, endpoint):
            continue
        yield Violation("false-alarm", f"{cause} is still reported", endpoint)


RULES = [waits_are_reported, losses_are_reported, problems_clear]
