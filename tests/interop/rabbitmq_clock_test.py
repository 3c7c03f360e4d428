"""Sources on RabbitMQ 4, with a short consumer_timeout.

Together the two nodes wait for longer than the timeout times the default
delivery limit of 20.
"""
import unittest

import pika
from broker_clock_case import LARGE, BrokerClockCase, numbers
from rabbitmq import AUTH, rabbitmq
from svix_sdk import TOOLS, skip

PROGRAMS = TOOLS / "rabbitmq/bin"
SETTINGS = "consumer_timeout = 3000"
# How often a channel checks the timeout; by default once a minute.
TICK = "-rabbit channel_tick_interval 500"


class RabbitMQClocks(BrokerClockCase):
    patience = 35

    def create(self, name):
        # The broker would delete the queue if it seemed unused.
        expiry = {"x-expires": 30_000} if name == "blocked" else {}
        kind = "classic" if name == "classic" else "quorum"
        self.broker.declare(name, **{"x-queue-type": kind}, **expiry)
        return {"kind": "rabbitmq", "url": self.broker.url, "queue": name,
                "auth": AUTH}

    def send(self, name, tenant, bodies):
        with self.broker.channel() as channel:
            channel.confirm_delivery()
            for body in bodies:
                channel.basic_publish(name, "", body, pika.BasicProperties(
                    delivery_mode=2, headers={"tenant": tenant}),
                    mandatory=True)

    def while_stopped(self):
        self.produce("classic", "free", [LARGE, *numbers(0, 600)])

    def test_nothing_is_lost_or_repeated(self):
        self.broker = self.stack.enter_context(
            rabbitmq(SETTINGS, PROGRAMS, TICK))
        self.add_source("classic", strict=True, **self.create("classic"))
        self.wait_and_move()
        self.assertNotIn("timed out",
                         (self.broker.folder / "output").read_text())


if __name__ == "__main__":
    if not PROGRAMS.is_dir():
        skip(f"{PROGRAMS} is missing; tests/run --interop installs it")
    unittest.main()
