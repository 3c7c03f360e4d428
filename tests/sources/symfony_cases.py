"""Messages that Symfony Messenger itself has written; it needs PHP."""
import subprocess
from pathlib import Path

from harness import TIMEOUT
from layout_cases import JSON, TYPE, Layouts


class SymfonyCases(Layouts):
    def test_symfony_messenger(self):
        subprocess.run(
            ["php", Path(__file__).with_name("symfony_producer.php"),
             self.server.url], check=True, timeout=TIMEOUT)
        bodies = [body.encode() for body in self.column(
            "select body from messenger_messages order by id")]
        # Symfony writes UTC from 6.3 on.
        is_local = self.column("select id from messenger_messages where "
                               "created_at > now() + interval '8' hour")
        self.relay(preset="symfony-messenger", where={"queue_name": "webhooks"},
                   timezone=self.tokyo if is_local else "UTC")
        names = "App.Message.OrderPaid", r"App\Message\OrderPaid"
        self.expect(["Content-Type", TYPE, "X-Message-Name"],
                    (b'{"order":"json"}', JSON, *names),
                    *((body, "application/x-php-serialized", *names)
                      for body in bodies[4:]))
        left = "select id from messenger_messages order by id"
        self.eventually(lambda: self.column(left), [1, 2, 3])
        self.sql("update messenger_messages set available_at = created_at, "
                 "delivered_at = delivered_at - interval '61' minute")
        self.expect([], (bodies[0],), (bodies[2],))
        self.eventually(lambda: self.column(left), [2])
