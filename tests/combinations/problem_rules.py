"""Problems are reported in time, and clear (docs/conditions.md).

Time is counted in reports, which are at least a second apart.
"""
import math

from facts import Violation, violation
from observations import REPORT_WITHIN
from settings import BYSTANDER

RECEIVER_CAUSES = ("circuit_open", "dead_letters", "errors", "max_suspended")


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
        # A replay, enabling or dismissing says that the loss is dealt with.
        if any(call.ended > end - 1 for call in facts.calls(
                delivery.endpoint, "enable", "dismiss", "maybe_dismiss")):
            continue
        if any(other.id > delivery.id and other.event == delivery.event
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


def only_operators_acknowledge(facts):
    reports = facts.seen.reports
    for report, following in zip(reports, reports[1:]):
        for endpoint in report.acknowledged:
            undone = max((call.began for call
                          in facts.calls(endpoint, "unacknowledge")
                          if call.ended < report.at), default=0)
            if not any(undone < call.began < following.at
                       for call in facts.calls(endpoint, "acknowledge")):
                yield Violation("false-acknowledgement", "its problem is "
                                "acknowledged without a call", endpoint)


def has_only_the_proxy_to_blame(facts, endpoint):
    """Its receiver accepted everything, and nobody changed anything."""
    return (facts.calls("", "break_proxy")
            # The runner enables an endpoint that has been suspended.
            and not any(call.endpoint == endpoint and call.action != "enable"
                        for call in facts.seen.calls)
            and facts.seen.versions[endpoint][0].settings.get("description")
            == BYSTANDER
            # A frozen or overloaded node cannot tell who was slow.
            and not any("timeout" in attempt.error
                        for delivery in facts.deliveries
                        if delivery.endpoint == endpoint
                        for attempt in delivery.attempts))


def our_faults_blame_nobody(facts):
    """conditions.md, "Faults of the platform"."""
    seen = facts.seen
    for endpoint in seen.versions:
        if not has_only_the_proxy_to_blame(facts, endpoint):
            continue
        blame = {f"the cause {report.causes[endpoint]}"
                 for report in seen.reports
                 if report.faults.get(endpoint) == "receiver"
                 or report.causes.get(endpoint) in RECEIVER_CAUSES}
        blame |= {f"the health {state}"
                  for _, state in seen.transitions.get(endpoint, [])
                  if state in ("suspended", "disabled")}
        if endpoint in seen.incidents:
            blame.add("an incident")
        if blame:
            yield Violation("misblamed", "the proxy failed, and it got "
                            + ", ".join(sorted(blame)), endpoint)


def the_proxy_is_one_problem(facts):
    for call, repaired, _ in facts.periods("", "break_proxy", "repair_proxy"):
        waited = any(call.ended < facts.event(one).began < repaired
                     and has_only_the_proxy_to_blame(facts, one.endpoint)
                     for one in facts.deliveries)
        for repair in facts.calls("", "repair_proxy") if waited else ():
            if repair.detail != 1:
                yield Violation("unreported", "the proxy's failure had "
                                f"{repair.detail} rows among the problems")


# The runner waits for these to hold; the others cannot heal with time.
TIMELY = [waits_are_reported, losses_are_reported, problems_clear]
RULES = [*TIMELY, only_operators_acknowledge, our_faults_blame_nobody,
         the_proxy_is_one_problem]
