"""An OrderingCase that publishes events with deliver_at and expires_at."""
from datetime import timedelta

from harness import poll_equal, sql
from ordering_case import OrderingCase


class ScheduleCase(OrderingCase):
    def after(self, seconds):
        """A time by the database's clock, in whole milliseconds."""
        (now,), = sql(self.db, "select date_trunc('milliseconds', now())")
        return now + timedelta(seconds=seconds)

    def body(self, number, deliver=None, expire=None, name="a", **fields):
        times = {"deliver_at": deliver, "expires_at": expire}
        return {"tenant": self.tenant, "type": name, "payload": {"n": number},
                **{field: self.after(seconds).isoformat()
                   for field, seconds in times.items() if seconds is not None},
                **fields}

    def schedule(self, *arguments, **fields):
        """Publishes over HTTP; returns the path of the only delivery."""
        event = self.post("/v1/events", self.body(*arguments, **fields))
        return self.api.only_delivery(event["id"])

    def get(self, path):
        return self.api.call("GET", path)

    def post(self, path, body=None):
        return self.api.call("POST", path, body or {})

    def listed(self, query):
        return self.get(f"/v1/deliveries?{query}")["data"]

    def refusal(self, path, body=None):
        response = self.api.request("POST", path, body or {})
        return response.status, response.json().get("code")

    def standing(self, delivery):
        found = self.get(delivery)
        return " ".join(filter(None, (found["state"], found.get("reason"))))

    def reach(self, expected, delivery):
        poll_equal(lambda: self.standing(delivery), expected)

    def fall_due(self, seconds=0):
        """Moves every due time close, in place of waiting for it."""
        sql(self.db, """
            update postrider.event set deliver_at = %s where deliver_at > now();
            update postrider.scheduled_delivery set due_at = %s""",
            *[self.after(seconds)] * 2)
