"""An event's age is in its id, so no public interface publishes an old one."""
import uuid
from typing import Any

REFERENCES = """
update postrider.delivery set event = %(new)s where event = %(old)s;
update postrider.scheduled_delivery set event = %(new)s where event = %(old)s;
select e::text from postrider.event as e where id = %(old)s"""


def make_day(cursor: Any, at: float) -> float:
    """Creates the latest missing partition up to `at`; returns a time in it.

    Retention may drop an existing one at any moment. On Citus, this must
    precede the transaction's other statements.
    """
    while True:
        cursor.execute("select postrider.make_partition('event', "
                       "(to_timestamp(%s) at time zone 'UTC')::date)", [at])
        if cursor.fetchone()[0]:
            return at
        at -= 86400


def backdate(cursor: Any, event: str, at: float) -> str:
    """Moves an event to the Unix time of `make_day`; returns its new id."""
    new = str(uuid.UUID(f"{int(at * 1000):012x}{uuid.UUID(event).hex[12:]}"))
    cursor.execute(REFERENCES, {"old": event, "new": new})
    # Citus cannot update an id.
    cursor.execute("delete from postrider.event where id = %s; "
                   "insert into postrider.event select (%s::postrider.event).*",
                   [event, cursor.fetchone()[0].replace(event, new, 1)])
    return new
