"""config/examples/mariadb-to-http.toml, under faults."""
import json
import unittest
from contextlib import ExitStack

from harness import poll, receiver
from mariadb import MariaDB
from relay_case import EXAMPLES, RelayCase

MESSAGES_TABLE = """
create table outbox (
  id varchar(50) primary key, message_type varchar(20) not null,
  message_name varchar(255) not null, payload json not null,
  created_at timestamp(6) not null default current_timestamp(6),
  retry_count int not null default 0, processed_at timestamp(6) null,
  dead_lettered_at timestamp(6) null)"""


class MariaDbToHttp(RelayCase):
    def test_survives_node_receiver_and_database_failures(self):
        app = self.enterContext(MariaDB())
        app.sql(MESSAGES_TABLE)
        statuses = {}
        origin, received = self.enterContext(receiver(statuses))
        self.variables = {"APP_DATABASE_URL": app.url}
        self.config.write_text(
            (EXAMPLES / "mariadb-to-http.toml").read_text().replace(
                "https://receiver.example", origin))

        def insert(row_id, number):
            app.sql("insert into outbox (id, message_type, message_name, "
                    "payload) values (%s, %s, %s, %s)", row_id,
                    "event" if number % 3 else "command", r"App\Order\Placed",
                    json.dumps({"number": number}))

        with ExitStack() as nodes:
            with self.writing(insert):
                with self.node() as first:
                    self.wait_for_deliveries()
                    first.kill()
                nodes.enter_context(self.node())
                self.wait_for_deliveries()
                statuses["/messages"] = 503
                self.assertTrue(poll(lambda: self.count(
                    "postrider.attempt where status = 503")))
                statuses.clear()
                self.wait_for_deliveries()
                app.kill()
                app.start()
                self.wait_for_more("postrider.event")
            self.assertTrue(poll(lambda: not app.sql(
                "select id from outbox where processed_at is null")))
            self.assertTrue(poll(lambda: self.count("postrider.delivery") == 0))
        self.assertEqual(self.count(
            "postrider.attempt where final and outcome <> 'succeeded'"), 0)
        rows = [(row_id, json.loads(payload)["number"]) for row_id, payload in
                app.sql("select id, payload from outbox order by created_at")]
        arrivals = [(each.headers["X-Postrider-Event-Key"],
                     json.loads(each.body)["number"],
                     each.headers["webhook-id"]) for each in received]
        self.assert_relayed(rows, arrivals)
        # A first arrival may have been refused, so the last ones count too.
        self.assert_relayed(rows[::-1], arrivals[::-1])


if __name__ == "__main__":
    unittest.main()
