"""Which servers a script needs besides PostgreSQL, and how to avoid them."""
from settings import TLS_ORIGINS

# A `url` or `via` that needs a server, and the closest one that does not.
PLAIN = {"https": "http", "private": "http", "amqp": "http", "queue": "outbox"}


def choices(script):
    """Each mapping with a `url` or `via`, and which of the two it has."""
    for tenant in script["tenants"].values():
        steps = tenant["steps"]
        for part in (*tenant["endpoints"].values(), *steps,
                     *(step.get("fields", {}) for step in steps)):
            yield from ((part, key) for key in ("url", "via") if key in part)


def used(script):
    return {part[key] for part, key in choices(script)}


def needs_rabbitmq(script):
    return bool(used(script) & {"amqp", "queue"})


def needs_nginx(script):
    return bool(used(script) & TLS_ORIGINS)


def make_plain(script):
    for part, key in choices(script):
        part[key] = PLAIN.get(part[key], part[key])
