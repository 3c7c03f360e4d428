"""config/examples/outbox-to-rabbitmq.toml, under faults and in a switchover."""
import json
import subprocess
import unittest
import uuid
from contextlib import ExitStack, closing
from functools import partial

import pika
from harness import BINARY, MASTER_KEY, TIMEOUT, poll
from postgres_server import PostgresServer
from rabbitmq import AUTH, rabbitmq
from relay_case import EXAMPLES, ORDERS_TABLE, RelayCase, insert_order


class OutboxToRabbitMq(RelayCase):
    @classmethod
    def setUpClass(cls):
        stack = ExitStack()
        cls.addClassCleanup(stack.close)
        cls.broker = stack.enter_context(rabbitmq())
        cls.orders = stack.enter_context(PostgresServer())

    def setUp(self):
        super().setUp()
        self.orders.sql("drop table if exists outbox;" + ORDERS_TABLE)
        self.broker.declare("stock", "order.#", "app.events")
        self.broker.take("stock")
        self.variables = {
            "ORDERS_DATABASE_URL": self.orders.url
            + "?serverVersion=15&sslmode=disable&charset=utf8",
            "RABBITMQ_PASSWORD": AUTH["password"]}
        self.config.write_text(
            (EXAMPLES / "outbox-to-rabbitmq.toml").read_text().replace(
                ":5672", f":{self.broker.port}"))

    def rows(self):
        return self.orders.sql("select id::text, (envelope->>'number')::int "
                               "from outbox order by 2")

    def unpublished(self):
        return self.orders.sql(
            "select count(*) from outbox where published_at is null")[0][0]

    def test_survives_the_death_of_node_broker_and_database(self):
        self.broker.save_definitions()
        with ExitStack() as nodes:
            with self.writing(partial(insert_order, self.orders)):
                with self.node() as first:
                    self.wait_for_deliveries()
                    first.kill()
                nodes.enter_context(self.node())
                self.wait_for_deliveries()
                self.broker.kill()
                self.broker.start()
                self.wait_for_deliveries()
                self.orders.kill()
                self.orders.start()
                self.wait_for_more("postrider.event")
            self.assertTrue(poll(lambda: self.unpublished() == 0))
            self.assertTrue(poll(lambda: self.count("postrider.delivery") == 0))
        messages = self.broker.take("stock")
        self.assertEqual({key for key, _, _ in messages}, {"order.paid-up"})
        self.assert_relayed(self.rows(), [
            (sent.message_id, json.loads(body)["number"],
             sent.headers["webhook-id"]) for _, sent, body in messages])

    def old_relay(self):
        """One pass of the application's own relay."""
        with closing(self.orders.connect()) as connection, \
                self.broker.channel() as channel:
            channel.confirm_delivery()
            cursor = connection.cursor()
            cursor.execute("select id::text, routing_key, envelope::text "
                           "from outbox where published_at is null "
                           "order by occurred_at, id")
            for row_id, key, envelope in cursor.fetchall():
                channel.basic_publish("app.events", key, envelope,
                                      pika.BasicProperties(message_id=row_id))
                cursor.execute("update outbox set published_at = now() "
                               "where id = %s", [row_id])

    def test_moves_to_postrider_and_back_under_live_traffic(self):
        auth = self.folder / "auth.json"
        auth.write_text(json.dumps(AUTH))
        drain = [BINARY, "drain", "--json", "--to", self.broker.url,
                 "--auth-file", auth, "--target-setting", "exchange=app.events",
                 "--target-setting", "message_id=event_key",
                 "--set", f"storage.secret_key_file={MASTER_KEY}"]
        insert_order(self.orders, str(uuid.uuid4()), -1)
        with self.writing(partial(insert_order, self.orders)):
            self.old_relay()
            with self.node() as api:
                self.wait_for_deliveries()
                # A backlog for `drain` to hand over.
                bus = api.call("GET", "/v1/endpoints")["data"][0]["id"]
                api.call("POST", f"/v1/endpoints/{bus}/pause", {})
                self.wait_for_more("postrider.delivery")
                own = api.call("GET", "/v1/nodes")["data"][0]["id"]
                api.call("POST", f"/v1/nodes/{own}/drain")
                self.assertTrue(poll(lambda: not self.count(
                    "postrider.partition where owner is not null")))
                refused = subprocess.run(drain, env=self.environment(),
                                         capture_output=True, timeout=TIMEOUT)
                self.assertEqual(refused.returncode, 6, "the source still runs")
            report = json.loads(subprocess.check_output(
                drain, env=self.environment(), timeout=TIMEOUT))
            self.assertGreaterEqual(report["handed_over"], 20)
            self.assertTrue(poll(lambda: self.unpublished() >= 20))
            self.old_relay()
        self.old_relay()
        self.assert_relayed(self.rows(), [
            (sent.message_id, json.loads(body)["number"])
            for _, sent, body in self.broker.take("stock")])


if __name__ == "__main__":
    unittest.main()
