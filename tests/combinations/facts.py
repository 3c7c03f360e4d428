"""What follows from a tenant's observations, for the rules to share."""
import math
import re
from collections import Counter, defaultdict
from dataclasses import dataclass
from fnmatch import fnmatchcase

from observations import LEASE
from statuses import succeeds

# Stands for the manual's "about a second". A node that is stalled for this
# long loses its leases.
GRACE = LEASE


@dataclass
class Violation:
    rule: str
    message: str
    endpoint: str = ""
    deliveries: tuple = ()


def violation(rule, message, *deliveries):
    return Violation(rule, message, deliveries[0].endpoint, deliveries)


def subscribes(settings, event):
    values = {"payload": event.has_fields and event.key,
              "headers": event.account}
    return (any(fnmatchcase(event.type, name) for name in settings["types"])
            and all(values[part] in allowed
                    for part, pattern in (settings["filter"] or {}).items()
                    for name, allowed in pattern.items() if name != "pad"))


def retry_option(settings, name, default):
    if f"{name}=unlimited" in settings["retry"]:
        return float("inf")
    found = re.search(rf"{name}=(\d+)s?\b", settings["retry"])
    return int(found[1]) if found else default


def response_of(attempt):
    """The `status` of the request that this attempt saw answered, or None."""
    confirmed = attempt.outcome == "succeeded" or attempt.error == "broker_nack"
    if not attempt.sent:
        return None
    return attempt.status or ("broker" if confirmed else None)


class Facts:
    def __init__(self, seen):
        self.seen = seen
        # Ids sort by creation, so an original comes before its replays.
        self.deliveries = sorted(
            (one for one in seen.deliveries if one.event in seen.events),
            key=lambda one: one.id)
        self.requests = defaultdict(list)
        for request in seen.requests:
            for item in request.items:
                self.requests[item.delivery].append(request)
        self.calls_by_action = defaultdict(list)
        for call in seen.calls:
            if call.may_have_applied:
                self.calls_by_action[call.action].append(call)
        self.originals = {}
        for one in self.deliveries:
            if self.is_routed(self.event(one), one.endpoint):
                self.originals.setdefault((one.event, one.endpoint), one)

    def event(self, delivery):
        return self.seen.events[delivery.event]

    def is_original(self, delivery):
        return self.originals.get(
            (delivery.event, delivery.endpoint)) is delivery

    def is_routed(self, event, endpoint):
        return subscribes(self.settings_at(endpoint, event.began), event) \
            and not any(call.began < event.began
                        for call in self.calls(endpoint, "delete", "drain"))

    def calls(self, endpoint, *actions):
        return [call for action in actions
                for call in self.calls_by_action[action]
                if call.endpoint == endpoint]

    def calls_on(self, delivery, *actions):
        """The calls that named the delivery, its event or just its endpoint."""
        return [call for action in actions
                for call in self.calls_by_action[action]
                if (call.subject or call.endpoint)
                in (delivery.id, delivery.event, delivery.endpoint)]

    def retries(self, delivery):
        return self.calls_on(delivery, "retry", "reset", "retry_all",
                             "reset_row", "recover")

    def reopenings(self, delivery):
        """The retries that may have found the delivery finished."""
        end = next((attempt.ended for attempt in delivery.attempts[:-1]
                    if attempt.final or attempt.reason), math.inf)
        return [call for call in self.retries(delivery)
                if call.ended + 0.001 >= end]

    def settings(self, endpoint, since=0, until=math.inf):
        """Every version that may have been in force during the period."""
        versions = self.seen.versions[endpoint]
        replaced = [version.ended for version in versions[1:]] + [math.inf]
        return [version.settings for version, end in zip(versions, replaced)
                if version.began <= until and since < end]

    def settings_at(self, endpoint, at):
        return self.settings(endpoint, at, at)[0]

    def settings_of(self, delivery, until=math.inf):
        """Every version that an attempt of the delivery may have had."""
        return self.settings(delivery.endpoint, self.event(delivery).began,
                             until)

    def may_have_succeeded(self, request):
        return any(succeeds(settings, request.status) for settings
                   in self.settings(request.endpoint, 0, request.arrived))

    def periods(self, endpoint, start, stop):
        """Each `start` call, and when the next `stop` call began and ended."""
        for call in self.calls(endpoint, start):
            yield call, *min(((later.began, later.ended)
                              for later in self.calls(endpoint, stop)
                              if later.began > call.began),
                             default=(math.inf, math.inf))

    def near_crash(self, request):
        """Whether a crash or lost lease may have taken the request's outcome.

        reliability.md, "Duplicates".
        """
        return any(request.signed - 1 <= at <= request.arrived + 2 * LEASE
                   for at in self.seen.crashes)

    def confirmed(self, delivery):
        """The earliest requests that explain the recorded responses."""
        left = Counter(map(response_of, delivery.attempts))
        found = []
        for request in self.requests[delivery.id]:
            if left[request.status]:
                left[request.status] -= 1
                found.append(request)
        return found
