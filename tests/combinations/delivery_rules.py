"""Rules: every event arrives intact, in its time, under current settings."""
import base64
import re

from facts import GRACE, Violation, violation
from observations import OPEN_STATES


def lost(facts):
    for event in facts.seen.events.values():
        for endpoint in facts.seen.versions:
            if (facts.is_routed(event, endpoint)
                    and (event.id, endpoint) not in facts.originals):
                yield Violation("lost", f"{event.name} ({event.id}) has no "
                                "delivery", endpoint)


def stuck(facts):
    for delivery in facts.deliveries:
        if delivery.state in OPEN_STATES:
            health = facts.seen.health.get(delivery.endpoint)
            yield violation("stuck", f"still {delivery.state}; {health}",
                            delivery)
    for operation in facts.seen.operations:
        if operation["state"] != "done":
            yield Violation("stuck", f"operation {operation}")
    for endpoint in facts.seen.draining:
        yield Violation("stuck", "not deleted once drained", endpoint)


def unexpected(facts):
    known = {delivery.id: delivery.endpoint for delivery in facts.deliveries}
    for delivery in facts.seen.deliveries:
        if delivery.id not in known:
            yield Violation("unexpected", f"{delivery.id} has no accepted "
                            "event", delivery.endpoint)
    for request in facts.seen.requests:
        for item in request.items:
            if known.get(item.delivery) != request.endpoint:
                yield Violation("unexpected", f"{item.delivery} arrived but is "
                                "not in the history", request.endpoint)
    extra = sum(not facts.is_original(one) for one in facts.deliveries)
    replayed = sum(operation["done"] for operation in facts.seen.operations
                   if operation["kind"] != "recover")
    if extra != replayed:
        yield Violation("unexpected", f"{extra} deliveries beyond those "
                        f"published, but replays report {replayed}")


def corrupt(facts):
    for request in facts.seen.requests:
        if not request.is_authentic:
            yield Violation("corrupt", "malformed or wrongly signed: "
                            f"{request.traits}", request.endpoint)
    for delivery in facts.deliveries:
        for request in facts.requests[delivery.id]:
            payload = request.item(delivery).payload
            if payload != facts.event(delivery).payload:
                yield violation("corrupt", f"got {payload[:200]!r}", delivery)


def early_or_expired(facts):
    for delivery in facts.deliveries:
        event = facts.event(delivery)
        for request in facts.requests[delivery.id]:
            if event.deliver_at and request.arrived < event.deliver_at:
                yield violation("early", "arrived before deliver_at", delivery)
            # The node checks the expiry shortly before it signs.
            if not event.expires_at or request.signed < event.expires_at + 0.5:
                continue
            # scheduling.md, "Expiry": a later retry or replay overrides it.
            if facts.is_original(delivery) and not any(
                    event.expires_at < call.ended
                    and call.began < request.arrived
                    for call in facts.retries(delivery)):
                yield violation("expired", "sent after expires_at", delivery)


def readable_text(excerpt):
    """The excerpt, and the start of each base64 payload that it quotes."""
    return excerpt + "".join(
        base64.b64decode(text).decode(errors="replace")
        for text in re.findall(r'_base64":"((?:[\w+/=]{4}){1,4})', excerpt))


def erased(facts):
    names = [facts.seen.events[call.subject].name
             for call in facts.calls_by_action["erase"] if call.status < 300]
    for call in facts.calls_by_action["read_erased"]:
        if call.status == 200:
            yield Violation("erased", f"{call.subject} is still readable",
                            call.endpoint)
    for delivery in facts.deliveries:
        text = "".join(readable_text(one.excerpt) for one in delivery.attempts)
        for name in names:
            if f"<{name}>" in text:
                yield violation("erased", f"an attempt quotes {name}", delivery)


def traits_of(settings):
    """What a request under these settings shows of them."""
    target, batch = settings["target"], bool(settings["batch"])
    template = settings["template"]
    return {
        "address": target.get("routing_key") or settings["headers"]["X-Address"]
        if target else settings["url"].rpartition("/")[2],
        "format": "standard" if batch and settings["format"] == "raw"
        else settings["format"].removesuffix("-typed"),
        "batch": batch, "label": settings["headers"].get("X-Label"),
        "method": settings["method"],
        "template": template["headers"]["X-Template"] if template else "",
        "auth": "" if target else (settings["auth"] or {}).get("type", ""),
        "svix": "svix" in settings["signature"],
        "slack": "slack" in settings["signature"],
        "ed25519": "v1a" in settings["signature"],
        "certificate": bool(settings["client_certificate"])}


def follows(request, settings):
    limit = settings["batch"]["max_events"] if settings["batch"] else 1
    # http2.md: an origin can fall back to HTTP/1.1.
    return (traits_of(settings).items() <= request.traits.items()
            and request.traits["http2"] <= settings["http2"]
            and len(request.items) <= limit)


def requested_at(facts, delivery, request):
    """A time such that every change that had returned binds the request."""
    retried = [call.began for call in facts.calls_on(delivery, "retry", "reset")
               if call.status < 300 and call.detail in ("failed", "cancelled")
               and int(call.began) <= request.signed
               and call.began < request.arrived
               and (request.status != "broker" or call.began < request.signed)]
    return max(facts.event(delivery).began, request.signed - GRACE, *retried)


def stale_settings(facts):
    for delivery in facts.deliveries:
        endpoint = delivery.endpoint
        for request in facts.requests[delivery.id]:
            since = requested_at(facts, delivery, request)
            if not any(follows(request, settings) for settings
                       in facts.settings(endpoint, since, request.arrived)):
                yield violation("stale-settings", f"sent as {request.traits}",
                                delivery)
            for start, stop in (("pause", "resume"), ("disable", "enable"),
                                ("delete", None)):
                if any(call.ended < since and request.arrived < until for
                       call, until, _ in facts.periods(endpoint, start, stop)):
                    yield violation("sent-while-stopped",
                                    f"sent despite {start}", delivery)


def api_errors(facts):
    for call in facts.seen.calls:
        # A delivery may have changed its state, and an event may be gone.
        may_conflict = call.subject or call.action in (
            "retry_all", "replay", "recover", "rotate_secret") or (
            call.action == "delete" and call.repeated)
        # events.md, "A last event before deletion".
        if call.status == 404 and any(
                drain.began < call.began or drain is call and call.repeated
                for drain in facts.calls(call.endpoint, "drain")):
            continue
        if call.status >= 300 and not (
                may_conflict and call.status in (404, 409, 410)):
            yield Violation("api-error", f"{call.action} got {call.status}: "
                            f"{call.detail}", call.endpoint)


RULES = [lost, stuck, unexpected, corrupt, early_or_expired, erased,
         stale_settings, api_errors]
