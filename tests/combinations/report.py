"""Formats violations and scripts for people."""
import json
import textwrap
from datetime import datetime, timezone

from settings import ENDPOINT_FIELDS

MAX_REPEATS = 8


def clock(at):
    """In UTC, like the nodes' logs."""
    return datetime.fromtimestamp(at, timezone.utc).strftime("%T.%f")[:-3]


def words(*parts):
    return " ".join(str(part) for part in parts if part)


def both_ends(rows):
    half = MAX_REPEATS // 2
    return rows if len(rows) <= MAX_REPEATS else rows[:half] + rows[-half:]


def delivery_timeline(seen, delivery):
    event = seen.events[delivery.event]
    name = f"{event.name}>{delivery.endpoint}"
    yield event.began, words(
        name, "published until", clock(event.ended), f"key={event.key}",
        event.deliver_at and f"deliver_at={clock(event.deliver_at)}",
        event.expires_at and f"expires_at={clock(event.expires_at)}",
        event.is_large and "large",
        event.is_old and "backdated", event.source and f"via {event.source}")
    requests = [one for one in seen.requests if one.item(delivery)]
    for number, request in both_ends(list(enumerate(requests))):
        item = request.item(delivery)
        yield request.arrived, words(
            name, f"request {number} at {request.traits['address']}:",
            request.status, f"sequence={item.sequence}/{item.stream_sequence}",
            request.traits["batch"] and f"batch={len(request.items)}")
    for number, attempt in both_ends(list(enumerate(delivery.attempts))):
        yield attempt.ended, words(
            name, f"record {number}:", attempt.outcome, attempt.status,
            attempt.error, attempt.reason, not attempt.sent and "unsent",
            attempt.node)


def context_timeline(seen, endpoints, subjects):
    for call in seen.calls:
        if call.subject in subjects or (
                call.endpoint in ("", *endpoints) and call.action
                not in ("read_erased", "retry", "replay_event")):
            yield call.began, words(
                "*", call.action, call.endpoint, call.subject,
                str(call.detail)[:120] if call.status < 300 else "",
                call.node and f"on {call.node}: {call.status} at "
                f"{clock(call.ended)}", call.repeated and "repeated")
    for endpoint in endpoints:
        for at, state in seen.transitions.get(endpoint, []):
            if state not in ("paused", "disabled"):
                yield at, f"* {endpoint} is {state}"


def evidence(seen, violation):
    """The endpoints' first settings, and a timeline of the deliveries."""
    deliveries = violation.deliveries
    endpoints = sorted({violation.endpoint,
                        *(one.endpoint for one in deliveries)} - {""})
    lines = []
    for endpoint in endpoints:
        settings = seen.versions[endpoint][0].settings
        lines.append(words(endpoint, settings["id"], *(
            f"{name}={settings[name]}" for name in ENDPOINT_FIELDS
            if settings[name] and name not in (
                "auth", "client_certificate", "description", "target"))))
    lines += [f"{seen.events[one.event].name}: {one.id} {one.event} "
              f"{one.state}, {one.attempt_count} attempts"
              for one in deliveries]
    own = [row for one in deliveries for row in delivery_timeline(seen, one)]
    context = list(context_timeline(seen, endpoints, {
        subject for one in deliveries for subject in (one.id, one.event)}))
    if own and violation.rule not in ("stuck", "erased"):
        context = [(at, text) for at, text in context if at < max(own)[0] + 0.2
                   and (at > min(own)[0] - 3 or text.startswith("* patch"))]
    lines += [f"{clock(at)} {text}" for at, text in sorted(own + context)]
    return textwrap.indent("\n".join(lines), "    ")


def script_text(value, indent=""):
    """JSON with one step or endpoint on each line."""
    inner = indent + " "
    if isinstance(value, list) and value and isinstance(value[0], dict):
        rows = [inner + json.dumps(step) for step in value]
        return "[\n" + ",\n".join(rows) + "]"
    if isinstance(value, dict) and value and len(indent) < 4:
        rows = [f'{inner}"{name}": {script_text(part, inner)}'
                for name, part in value.items()]
        return "{\n" + ",\n".join(rows) + "}"
    return json.dumps(value)
