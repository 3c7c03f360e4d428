"""Rules: requests keep to the retry schedule and the concurrency limit."""
import re

from facts import GRACE, retry_option, violation

UNITS = {"ms": 0.001, "s": 1, "h": 3600}


def shortest_delay(settings, failures):
    """The least backoff after this many failed attempts."""
    # The generator's error classes only have longer delays.
    general = settings["retry"].partition(" on=")[0]
    delays = [int(count) * UNITS[unit] for count, unit
              in re.findall(r"(?<![=\d])(\d+)(ms|s|h)\b", general)]
    jitter = retry_option(settings, "jitter", 0) / 100
    return delays[min(failures, len(delays)) - 1] * (1 - jitter)


def retries_follow_the_schedule(facts):
    for delivery in facts.deliveries:
        sent = [attempt for attempt in delivery.attempts if attempt.sent]
        # recovery.md, "Retry": an operator adds attempts, at once.
        if len(sent) < 2 or facts.retries(delivery):
            continue
        versions = facts.settings(delivery.endpoint,
                                  facts.event(delivery).began)
        if len(sent) > max(retry_option(settings, "attempts", 2)
                           for settings in versions):
            yield violation("extra-attempt", f"{len(sent)} attempts", delivery)
        # circuit-breaker.md, "Fixed probe schedule": probes ignore backoff.
        if any(settings["health_policy"] != "default" for settings in versions):
            continue
        requests = facts.requests[delivery.id]
        due = (requests[0].arrived if requests and sent[0].status
               else facts.event(delivery).began)
        for failures, attempt in enumerate(sent[1:], 1):
            due += min(shortest_delay(one, failures) for one in versions)
            # The API gives times in whole milliseconds.
            if attempt.ended + 0.001 * (failures + 1) < due:
                yield violation("early-retry", f"retry {failures} came before "
                                "its backoff had passed", delivery)
                break


def concurrency_is_limited(facts):
    # Any other request may have been abandoned before the receiver answered.
    awaited = {request: delivery for delivery in facts.deliveries
               if facts.requests[delivery.id] == facts.confirmed(delivery)
               for request in facts.requests[delivery.id]
               if not request.was_queued}
    in_flight = []
    for request in sorted(awaited, key=lambda request: request.arrived):
        in_flight = [request, *(other for other in in_flight
                                if other.answered > request.arrived)]
        count = sum(other.endpoint == request.endpoint for other in in_flight)
        if count > max(settings["max_in_flight"] for settings in facts.settings(
                request.endpoint, request.signed - GRACE, request.arrived)):
            yield violation("concurrency", f"{count} requests in flight",
                            awaited[request])


RULES = [retries_follow_the_schedule, concurrency_is_limited]
