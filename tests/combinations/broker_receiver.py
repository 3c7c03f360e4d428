"""A RabbitMQ consumer whose exchange can refuse an endpoint's messages."""
import threading
import uuid
from concurrent.futures import Future

import pika
from harness import TIMEOUT
from rabbitmq import AUTH
from wire import decode


def connect(port):
    return pika.BlockingConnection(pika.ConnectionParameters(
        "127.0.0.1", port, heartbeat=0, stack_timeout=TIMEOUT,
        credentials=pika.PlainCredentials(AUTH["username"], AUTH["password"])))


class BrokerReceiver:
    """Appends to `requests`. One queue keeps the order across endpoints."""

    auth = AUTH

    def __init__(self, port, requests):
        self.url = f"amqp://127.0.0.1:{port}"
        self.requests = requests
        self.exchange = self.queue = uuid.uuid4().hex
        self.full_queue = self.queue + "-full"
        self.flushed = threading.Event()
        self.connection = connect(port)
        self.channel = self.connection.channel()
        self.channel.exchange_declare(self.exchange, "topic")
        self.channel.queue_declare(self.queue, exclusive=True)
        self.channel.queue_declare(self.full_queue, exclusive=True, arguments={
            "x-max-length": 0, "x-overflow": "reject-publish"})
        self.channel.basic_consume(self.queue, self.receive, auto_ack=True)
        self.thread = threading.Thread(target=self.channel.start_consuming,
                                       daemon=True)
        self.thread.start()

    def receive(self, channel, method, properties, body):
        if method.routing_key == self.queue:
            self.flushed.set()
            return
        request = decode(method.routing_key, properties.headers, body)
        request.status = "broker"
        self.requests.append(request)

    def call(self, function, *arguments):
        """Runs a function of the channel on the consumer's thread."""
        result = Future()
        self.connection.add_callback_threadsafe(
            lambda: result.set_result(function(*arguments)))
        result.result(TIMEOUT)

    def respond(self, endpoint, mode):
        """A mode of 4xx makes messages unroutable; other faults nack them."""
        routed = not mode.startswith("4")
        nacked = routed and mode not in ("healthy", "slow")
        bindings = [(self.queue, routed), (self.full_queue, nacked)]
        # In this order, the consumer sees every message that is nacked.
        for queue, bound in bindings if routed else reversed(bindings):
            self.call(self.channel.queue_bind if bound
                      else self.channel.queue_unbind,
                      queue, self.exchange, f"{endpoint}.*")

    def close(self):
        """First receives every message that the broker has confirmed."""
        self.call(self.channel.basic_publish, "", self.queue, b"")
        assert self.flushed.wait(TIMEOUT)
        self.call(self.channel.stop_consuming)
        self.thread.join()
        self.channel.exchange_delete(self.exchange)
        self.connection.close()
