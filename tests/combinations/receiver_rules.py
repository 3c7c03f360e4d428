"""Rules: a request goes only where it may, and its status counts as listed."""
from delivery_rules import requested_at
from facts import Violation, violation
from statuses import succeeds


def statuses_count_as_listed(facts):
    for delivery in facts.deliveries:
        for attempt in delivery.attempts:
            if attempt.status and (attempt.outcome == "succeeded") not in {
                    succeeds(settings, attempt.status) for settings
                    in facts.settings_of(delivery, attempt.ended)}:
                yield violation("misjudged", f"status {attempt.status} is "
                                f"recorded as {attempt.outcome}", delivery)


def private_ca_needs_trust(facts):
    for delivery in facts.deliveries:
        for request in facts.requests[delivery.id]:
            if request.origin == "private" and not any(
                    settings["ca_certificate"] for settings in facts.settings(
                        delivery.endpoint,
                        requested_at(facts, delivery, request),
                        request.arrived)):
                yield violation("untrusted", "reached the receiver with a "
                                "private CA without ca_certificate", delivery)


def blocked_address_gets_nothing(facts):
    for request in facts.seen.requests:
        # security.md: a proxy that resolves is responsible for the checks.
        if request.origin != "blockable" or (
                request.is_proxied and facts.seen.proxy_resolves):
            continue
        if any(call.ended < request.signed and request.arrived < until
               for call, until, _ in facts.periods("", "block", "unblock")):
            yield Violation("sent-while-blocked", "a request reached an "
                            "address in guard.deny", request.endpoint)


def proxy_is_used_as_configured(facts):
    for request in facts.seen.requests:
        if (request.origin in ("http", "blockable") and request.is_proxied
                != (request.origin in facts.seen.proxied_origins)):
            yield Violation("wrong-route", f"{request.origin} was reached "
                            f"{'with' if request.is_proxied else 'without'} "
                            "the proxy", request.endpoint)


RULES = [statuses_count_as_listed, private_ca_needs_trust,
         blocked_address_gets_nothing, proxy_is_used_as_configured]
