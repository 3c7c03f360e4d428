"""What an endpoint's settings make of an HTTP status (retries.md)."""
from functools import cache

RETRIED_BY_DEFAULT = "404,408,425,429,5xx"


def codes_of(item):
    if item.endswith("xx"):
        item = f"{item[0]}00-{item[0]}99"
    first, dash, last = item.partition("-")
    return set(range(int(first), int(last or 599 if dash else first) + 1))


@cache
def status_set(text, default=""):
    """Exclusions alone modify the default set."""
    items = (text or default).replace(" ", "").split(",")
    listed = [item for item in items if not item.startswith("!")]
    return (set().union(*map(codes_of, listed or default.split(",")))
            - set().union(*(codes_of(item[1:]) for item in items
                            if item.startswith("!"))))


def succeeds(settings, status):
    return status in status_set(settings["success_statuses"], "2xx")


def is_retried(settings, status):
    return not succeeds(settings, status) and status in status_set(
        settings["retry_statuses"], RETRIED_BY_DEFAULT)


def is_refusal(settings, status):
    """Whether it may dead-letter a delivery that has attempts left."""
    return not succeeds(settings, status) and not is_retried(settings, status)
