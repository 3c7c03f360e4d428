"""Endpoints that publish to a real RabbitMQ."""
import base64
import hmac
import json
import signal
import time
import unittest
import uuid
from contextlib import ExitStack
from urllib.parse import quote

from harness import TLS_CERT, migrated_database, node, poll, receiver, sql
from ports import free_port
from rabbitmq import AUTH, rabbitmq

FAST_RETRY = "200ms attempts=100"
UNLIMITED = "200ms attempts=unlimited"


class RabbitMqTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        stack = ExitStack()
        cls.addClassCleanup(stack.close)
        cls.broker = stack.enter_context(
            rabbitmq("heartbeat = 2\nmax_message_size = 200000"))
        cls.db = stack.enter_context(migrated_database())
        cls.api, _ = stack.enter_context(
            node(cls.db, "guard.brokers=127.0.0.1/32"))

    def setUp(self):
        self.name = f"t{uuid.uuid4().hex}"
        self.api.call("PUT", f"/v1/tenants/{self.name}", {})

    def endpoint(self, **fields):
        made = self.api.call("POST", "/v1/endpoints", {
            "tenant": self.name, "url": self.broker.url, "types": ["*"],
            "auth": AUTH, "target": {"exchange": self.name},
            "retry": FAST_RETRY} | fields)
        self.addCleanup(self.api.call, "DELETE", f"/v1/endpoints/{made['id']}")
        return made

    def send(self, payload, **fields):
        return self.api.call("POST", "/v1/events", {
            "tenant": self.name, "type": "order.paid", "payload": payload,
        } | fields)

    def attempts(self):
        return sql(self.db, """
            select a.outcome, a.error, a.response, a.final
            from postrider.any_attempt a
            join postrider.endpoint e on e.id = a.endpoint
            where e.tenant = %s order by a.at""", self.name)

    def wait_for_error(self, error):
        found = poll(lambda: [a for a in self.attempts() if a[1] == error],
                     self.attempts)
        return found[0][2]

    def wait_for_successes(self, count):
        def successes():
            return sum(a[0] == "succeeded" for a in self.attempts())
        poll(lambda: successes() >= count, lambda: self.attempts()[-3:])
        self.assertEqual(successes(), count, self.attempts()[-3:])

    def bodies(self):
        return [json.loads(m[2]) for m in self.broker.take(self.name)]

    def try_endpoint(self, **fields):
        made = self.endpoint(**fields)
        return self.api.call("POST", f"/v1/endpoints/{made['id']}/test", {})

    def test_message_is_persistent_signed_and_routed_by_type(self):
        self.broker.declare(self.name)
        secret = self.endpoint()["secret"]
        self.send({"text": "é" * 30_000}, id="order-1", correlation_id="c1",
                  headers={"CC": "other", "X-Shop": "17"})
        self.wait_for_successes(1)
        [(key, sent, body)] = self.broker.take(self.name)
        self.assertEqual(json.loads(body), {"text": "é" * 30_000})
        self.assertEqual(
            (key, sent.type, sent.delivery_mode, sent.content_type,
             sent.correlation_id, sent.message_id),
            ("order.paid", "order.paid", 2, "application/json", "c1",
             sent.headers["webhook-id"]))
        self.assertEqual(sent.headers["X-Postrider-Event-Key"], "order-1")
        self.assertEqual(sent.headers["X-Shop"], "17")
        self.assertNotIn("authorization", sent.headers)
        signed = f"{sent.message_id}.{sent.timestamp}.".encode() + body
        digest = hmac.digest(base64.b64decode(secret[6:]), signed, "sha256")
        self.assertEqual(sent.headers["webhook-signature"],
                         "v1," + base64.b64encode(digest).decode())

    def test_routing_key_and_message_id_settings_over_tls(self):
        self.broker.declare(self.name)
        self.endpoint(
            url=f"amqps://127.0.0.1:{self.broker.tls_port}/%2F",
            target={"exchange": self.name, "message_id": "event_key",
                    "routing_key": "{tenant}.x.{type}"})
        self.send(1, id="row-7")
        self.wait_for_successes(1)
        [(key, sent, _)] = self.broker.take(self.name)
        self.assertEqual((key, sent.message_id),
                         (f"{self.name}.x.order.paid", "row-7"))

    def test_own_ca_is_trusted_for_that_endpoint_alone(self):
        self.broker.declare(self.name)
        url = f"amqps://127.0.0.1:{self.broker.tls_port}/%2F"
        db = self.enterContext(migrated_database())
        self.api, _ = self.enterContext(
            node(db, "guard.brokers=127.0.0.1/32", "http.ca_file="))
        self.api.call("PUT", f"/v1/tenants/{self.name}", {})
        own = self.try_endpoint(url=url, ca_certificate=TLS_CERT.read_text())
        self.assertEqual(own["outcome"], "succeeded")
        self.assertEqual(self.try_endpoint(url=url)["error"], "tls_certificate")

    def test_streams_keep_their_order_in_a_window(self):
        self.broker.declare(self.name)
        self.endpoint(ordering="strict", ordering_key="event")
        sql(self.db, """
            select postrider.publish(%s, 'a.b', i::text,
                                     ordering_key => (i %% 50)::text)
            from generate_series(0, 999) i""", self.name)
        self.wait_for_successes(1000)
        arrived = self.bodies()
        for stream in range(50):
            self.assertEqual([i for i in arrived if i % 50 == stream],
                             list(range(stream, 1000, 50)))

    def test_returned_message_fails_alone_until_a_queue_is_bound(self):
        self.broker.declare(self.name, "order.*")
        self.endpoint(ordering="none")
        sql(self.db, """
            select postrider.publish(
              %s, case i when 5 then 'stock.low' else 'order.paid' end, i::text)
            from generate_series(0, 9) i""", self.name)
        self.assertIn("stock.low", self.wait_for_error("broker_unroutable"))
        self.wait_for_successes(9)
        self.assertEqual(sorted(self.bodies()), [0, 1, 2, 3, 4, 6, 7, 8, 9])
        self.broker.declare(self.name, "stock.*")
        self.wait_for_successes(10)
        self.assertEqual(self.bodies(), [5])

    def send_around_an_unroutable_message(self, **target):
        self.broker.declare(self.name, "order.paid")
        self.endpoint(profile="outbox-relay", format="raw", retry=UNLIMITED,
                      target={"exchange": self.name, **target})
        for number, name in enumerate(["paid", "cancelled", "paid"]):
            self.send(number, type=f"order.{name}")

    def test_relay_records_an_unroutable_message_and_continues(self):
        self.send_around_an_unroutable_message()
        self.wait_for_successes(2)
        self.assertEqual(self.bodies(), [0, 2])
        self.assertEqual(
            [(a[1], a[3]) for a in self.attempts() if a[0] == "failed"],
            [("broker_unroutable", True)])

    def test_dropped_message_counts_as_delivered(self):
        self.send_around_an_unroutable_message(unroutable="drop")
        self.wait_for_successes(3)
        self.assertEqual(self.bodies(), [0, 2])

    def test_symfony_dsn_and_declared_exchange(self):
        dsn = (f"amqp://{AUTH['username']}:{quote(AUTH['password'], safe='')}"
               f"@127.0.0.1:{self.broker.port}/%2f/{self.name}")
        self.endpoint(url=dsn + "?heartbeat=60&exchange[type]=topic", auth=None,
                      target=None)
        self.send(1, ordering_key="order 17", content_type="application/x+json")
        # A missing exchange would be `broker_unavailable`.
        self.wait_for_error("broker_unroutable")
        self.broker.declare(self.name)
        self.wait_for_successes(1)
        [(_, properties, _)] = self.broker.take(self.name)
        self.assertEqual(properties.content_type, "application/x+json")
        self.assertEqual(properties.headers["X-Postrider-Ordering-Key"],
                         "order 17")
        other = self.try_endpoint(
            url=dsn + "-overridden",
            target={"exchange": self.name, "exchange_type": "fanout"})
        self.assertEqual((other["error"], other["would_retry"]),
                         ("broker_unavailable", True))
        self.assertIn("inequivalent arg 'type'", other["detail"])

    def begin_long_outage(self, count, **fields):
        """With the default `retry`. Returns the call that ends the outage."""
        made = self.endpoint(url=f"amqp://127.0.0.1:{free_port()}", retry=None,
                             **fields)
        for number in range(count):
            self.send(number)
        self.wait_for_error("connect_refused")
        # Far more failures than the default schedule has attempts.
        self.assertTrue(poll(lambda: sql(self.db, """
            update postrider.delivery d
            set attempts = d.attempts + 40, max_attempts = d.max_attempts - 40
            from postrider.endpoint e
            where e.id = d.endpoint and e.tenant = %s and d.attempts > 0
              and d.due_at > now() + interval '1 s'
            returning d.id""", self.name)))
        return lambda: self.api.call("PATCH", f"/v1/endpoints/{made['id']}",
                                     {"url": self.broker.url})

    def test_an_outage_neither_slows_nor_uses_up_the_default_retries(self):
        self.broker.declare(self.name)
        end_outage = self.begin_long_outage(3, ordering="strict")
        later = poll(lambda: sql(self.db, """
            select distinct a.final from postrider.attempt a
            join postrider.endpoint e on e.id = a.endpoint
            where e.tenant = %s and (a.number >= 40 or a.final)""", self.name))
        self.assertEqual(later, [(False,)])
        end_outage()
        self.wait_for_successes(3)
        self.assertEqual(self.bodies(), [0, 1, 2])

    def test_other_failures_after_an_outage_keep_the_default_schedule(self):
        self.broker.declare(self.name, "unbound")
        self.begin_long_outage(1)()
        self.wait_for_error("broker_unroutable")
        [(state, wait)] = sql(self.db, """
            select s.state, extract(epoch from s.due_at - now())
            from postrider.delivery_status s
            join postrider.endpoint e on e.id = s.endpoint
            where e.tenant = %s""", self.name)
        self.assertEqual(state, "retrying")
        self.assertLess(wait, 400)

    def test_an_outage_leaves_the_schedule_unused_for_older_nodes_too(self):
        """They read a negative `max_attempts` as attempts that do not count."""
        self.endpoint(url=f"amqp://127.0.0.1:{free_port()}", retry=None)
        self.send(0)
        self.assertEqual(poll(lambda: sql(self.db, """
            select d.attempts + d.max_attempts from postrider.delivery d
            join postrider.endpoint e on e.id = d.endpoint
            where e.tenant = %s and d.attempts >= 2""", self.name)), [(0,)])

    def test_nack_blocks_a_strict_stream_until_the_queue_has_room(self):
        self.broker.declare(self.name, **{"x-max-length": 2,
                                          "x-overflow": "reject-publish"})
        self.endpoint(ordering="strict")
        for number in range(4):
            self.send(number)
        self.wait_for_error("broker_nack")
        arrived = self.bodies()
        self.wait_for_successes(4)
        self.assertEqual(arrived + self.bodies(), [0, 1, 2, 3])

    def test_oversized_message_is_the_only_dead_letter(self):
        self.broker.declare(self.name)
        self.endpoint(ordering="none")
        sql(self.db, """
            select postrider.publish(%s, 'a.b', case i when 10 then
              '"' || repeat('x', 210000) || '"' else i::text end)
            from generate_series(0, 20) i""", self.name)
        self.assertIn("max size", self.wait_for_error("broker_rejected"))
        self.wait_for_successes(20)
        self.assertEqual([(a[1], a[3]) for a in self.attempts() if a[1]],
                         [("broker_rejected", True)])
        self.assertEqual(set(self.bodies()), set(range(21)) - {10})

    def test_endpoint_test_names_each_mistake(self):
        self.broker.declare(self.name)
        self.assertEqual(self.try_endpoint()["outcome"], "succeeded")
        tls = f"127.0.0.1:{self.broker.tls_port}"
        for fields, error, detail in (
                ({"auth": AUTH | {"password": "wrong"}}, "broker_auth",
                 "Login was refused"),
                ({"url": self.broker.url + "/nowhere"}, "broker_auth",
                 "nowhere"),
                ({"target": {"exchange": "missing"}}, "broker_unavailable",
                 "no exchange 'missing'"),
                ({"url": f"amqp://{tls}"}, "malformed_response", "amqps")):
            with self.subTest(fields):
                result = self.try_endpoint(**fields)
                self.assertEqual((result["outcome"], result["error"]),
                                 ("failed", error))
                self.assertIn(detail, result["detail"])

    def test_heartbeats_keep_an_idle_connection(self):
        def connections():
            return {line for line in self.broker.ctl(
                "list_connections", "name", "ssl", "client_properties"
            ).splitlines() if "Postrider" in line}

        self.broker.declare(self.name)
        self.try_endpoint()
        before = connections()
        time.sleep(6)  # the broker closes after two missed heartbeats
        self.assertTrue(before)
        self.assertEqual(connections(), before)

    def test_frozen_broker_times_out_and_delays_no_webhook(self):
        self.broker.declare(self.name)
        self.endpoint(ordering="strict", timeout_seconds=1)
        self.send(0)
        self.wait_for_successes(1)
        with receiver({}) as (origin, received):
            self.endpoint(url=origin, auth=None, target=None)
            self.broker.signal(signal.SIGSTOP)
            try:
                for number in range(1, 4):
                    self.send(number)
                self.wait_for_error("timeout_response")
                self.assertTrue(poll(lambda: len(received) == 3))
            finally:
                self.broker.signal(signal.SIGCONT)
            self.wait_for_successes(7)
        self.assertEqual(list(dict.fromkeys(self.bodies())), [0, 1, 2, 3])

    def test_memory_alarm_fails_attempts_and_then_resumes(self):
        self.broker.declare(self.name)
        self.endpoint(ordering="strict", timeout_seconds=1)
        self.broker.ctl("set_vm_memory_high_watermark", "0.000001")
        try:
            for number in range(3):
                self.send(number)
            self.assertIn("low on memory",
                          self.wait_for_error("broker_unavailable"))
        finally:
            self.broker.ctl("set_vm_memory_high_watermark", "0.4")
        self.wait_for_successes(3)
        self.assertEqual(list(dict.fromkeys(self.bodies())), [0, 1, 2])


if __name__ == "__main__":
    unittest.main()
