"""Rules: the history agrees with what receivers saw and operators did."""
import math
from collections import Counter

from facts import GRACE, response_of, retry_option, violation
from observations import OPEN_STATES
from settings import MAX_TIMEOUT, MIN_TIMEOUT
from statuses import is_refusal


def may_be_unrecorded(facts, request):
    # reliability.md, "Duplicates": a crash, or a closed keep-alive connection.
    if facts.near_crash(request) or request.status == "reset":
        return True
    # batches.md, "Failures": a split request is only logged. One that the
    # receiver accepted can have timed out.
    earliest = request.signed + (MIN_TIMEOUT if request.status == 200 else 0)
    # A profile can bring a longer timeout than the generator's.
    timeout = max(settings.get("timeout_seconds") or MAX_TIMEOUT
                  for settings in facts.settings(request.endpoint))
    return len(request.items) > 1 and any(
        endpoint == request.endpoint
        and earliest <= at <= request.arrived + timeout + GRACE
        for endpoint, at in facts.seen.splits)


def requests_are_recorded(facts):
    for delivery in facts.deliveries:
        if delivery.state in OPEN_STATES:
            continue
        requests = facts.requests[delivery.id]
        recorded = Counter(response_of(attempt) for attempt in delivery.attempts
                           if attempt.sent
                           and attempt.error != "template_failure")
        unanswered = recorded.pop(None, 0)
        # reliability.md, "Duplicates": an attempt that saw no response explains
        # one request. Without nginx or a broker on the way, only a timeout can
        # lose a response that was given.
        if all(one.is_direct for one in requests):
            unanswered = sum("timeout" in one.error
                             for one in delivery.attempts)
        if invented := recorded - Counter(one.status for one in requests):
            yield violation("invented", "no receiver gave the recorded "
                            f"response {list(invented)}", delivery)
        missing = Counter(one.status for one in requests
                          if not may_be_unrecorded(facts, one)) - recorded
        if missing.total() > unanswered:
            repeated = any(
                (one.status == "broker" or facts.may_have_succeeded(one))
                and one.status in missing for one in requests[:-1])
            yield violation("duplicate" if repeated else "unrecorded",
                            f"no attempt for the response {list(missing)}",
                            delivery)


def summary_matches_attempts(facts):
    for delivery in facts.deliveries:
        if delivery.state in OPEN_STATES:
            continue
        attempts = delivery.attempts
        if (not attempts or not attempts[-1].final
                or attempts[-1].outcome != delivery.state
                or delivery.attempt_count != sum(one.sent for one in attempts)):
            yield violation("inconsistent", "its state or count contradicts "
                            "its attempts", delivery)
        ends = [one for one in attempts[:-1] if one.final or one.reason]
        if (any(one.outcome == "succeeded" for one in attempts[:-1])
                or len(ends) > sum(1 + call.repeated
                                   for call in facts.retries(delivery))):
            yield violation("reopened", "continued after it had ended",
                            delivery)


def has_cause(facts, delivery, attempt, since):
    """Whether `attempt.reason` is true of a delivery open from `since` on."""
    event, endpoint = facts.event(delivery), delivery.endpoint
    versions = facts.settings(endpoint, event.began)
    sent = sum(one.sent for one in delivery.attempts)
    match attempt.reason:
        case "withdrawn":
            return any(call.ended > since
                       for call in facts.calls_on(delivery, "cancel"))
        case "payload_erased":
            return facts.calls_on(delivery, "erase")
        case "endpoint_deleted":
            return facts.calls(endpoint, "delete")
        case "endpoint_disabled":
            # A record has the time at which its transaction began.
            return any(call.began < attempt.ended + GRACE and since < enabled
                       for call, _, enabled
                       in facts.periods(endpoint, "disable", "enable"))
        case "shed":
            transitions = facts.seen.transitions.get(endpoint)
            return transitions is None or any(
                state == "suspended" for _, state in transitions)
        case "evicted":
            # endpoints.md: only a pause has a limit that a script can reach.
            backlog = sum(
                one.endpoint == endpoint
                and (one.state in OPEN_STATES
                     or one.attempts[-1].ended > attempt.ended - GRACE)
                for one in facts.deliveries)
            return backlog > facts.seen.paused_max and any(
                call.began < attempt.ended + GRACE and since < resumed + GRACE
                for call, _, resumed
                in facts.periods(endpoint, "pause", "resume"))
        case "expired":
            max_age = min(retry_option(settings, "max_age", math.inf)
                          for settings in versions)
            deadline = min(event.expires_at or math.inf,
                           (0 if event.is_old else event.began) + max_age)
            # scheduling.md, "Expiry": also once a retry would be too late.
            return deadline < (math.inf if sent else attempt.ended + 1)
        case "exhausted":
            return facts.retries(delivery) or len(delivery.attempts) >= min(
                retry_option(settings, "attempts", 2) for settings in versions)
        case "rejected" if attempt.error == "broker_unroutable":
            return any((settings["target"] or {}).get("unroutable") == "fail"
                       for settings in versions)
        case "rejected" if attempt.error == "broker_rejected":
            # targets.md, "SQS": a message may have 1 MiB.
            return event.is_large and any(settings["url"].startswith("sqs")
                                          for settings in versions)
        case "rejected" | "redirected":
            return attempt.status and (attempt.status == 302) == (
                attempt.reason == "redirected") and any(
                is_refusal(settings, attempt.status) for settings in versions)
        case "blocked_address":
            return attempt.error == "address_blocked" and any(
                call.began < attempt.ended + GRACE and since < unblocked + GRACE
                for call, _, unblocked in facts.periods("", "block", "unblock")
            ) and not all(settings["retry_any_error"] for settings in versions)
        case "gone":
            return attempt.status == 410
        case "unusable":
            return (attempt.error == "template_failure" and not event.is_object
                    and any("set" in (settings["template"] or {})
                            and not settings["retry_any_error"]
                            for settings in versions))
    return False


def endings_have_causes(facts):
    for delivery in facts.deliveries:
        since = facts.event(delivery).began
        for attempt in delivery.attempts:
            if not attempt.reason:
                continue
            if not has_cause(facts, delivery, attempt, since):
                yield violation("false-reason", f"ended as {attempt.reason} "
                                "without a cause", delivery)
            since = min((call.began for call in facts.retries(delivery)
                         if call.ended + 0.001 >= attempt.ended), default=since)


def cancellations_hold(facts):
    for delivery in facts.deliveries:
        for call in facts.calls_on(delivery, "cancel", "erase"):
            if call.status >= 300:
                continue
            retried = min((later.began for later in facts.retries(delivery)
                           if later.ended > call.began
                           and call.action == "cancel"), default=math.inf)
            # events.md, "Cancelling a delivery" and "Erasing a payload": only
            # 200 is immediate, otherwise a node takes about a second.
            effective = call.ended + (0 if call.status == 200 else GRACE)
            if any(effective < request.signed and request.arrived < retried
                   for request in facts.requests[delivery.id]):
                yield violation("sent-after-cancel",
                                f"sent after {call.action}", delivery)
            elif (call.status == 200 and retried == math.inf
                  and delivery.state != "cancelled"):
                yield violation("sent-after-cancel", "cancel returned 200, but "
                                f"it is {delivery.state}", delivery)


def retries_take_effect(facts):
    for delivery in facts.deliveries:
        accepted = sum(
            call.status < 300 and call.detail in ("failed", "cancelled")
            for call in facts.calls_on(delivery, "retry", "reset"))
        ends = sum(bool(one.final or one.reason) for one in delivery.attempts)
        if accepted and ends <= accepted and delivery.state not in OPEN_STATES:
            yield violation("retry-ignored", "an accepted retry left no record",
                            delivery)


RULES = [requests_are_recorded, summary_matches_attempts, endings_have_causes,
         cancellations_hold, retries_take_effect]
