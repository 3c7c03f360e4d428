"""The RabbitMQ queue that a source reads, which all tenants share."""
import threading
import uuid

import pika
from broker_receiver import connect
from rabbitmq import AUTH


class SourceQueue:
    def __init__(self, port):
        self.name = uuid.uuid4().hex
        self.source = {
            "name": "queue", "kind": "rabbitmq", "queue": self.name,
            "url": f"amqp://127.0.0.1:{port}",
            "auth.username": AUTH["username"],
            "auth.password": AUTH["password"],
            "tenant": "header:tenant", "type": "property:type",
            "ordering_key": "header:key", "headers": ["X-Account"]}
        self.lock = threading.Lock()
        self.connection = connect(port)
        self.channel = self.connection.channel()
        self.channel.queue_declare(self.name, durable=True)

    def send(self, messages):
        with self.lock:
            for one in messages:
                self.channel.basic_publish(
                    "", self.name, one["payload"], pika.BasicProperties(
                        message_id=one["id"], type=one["type"],
                        content_type=one["content_type"],
                        headers=one["headers"] | {"tenant": one["tenant"],
                                                  "key": one["ordering_key"]}))

    def close(self):
        self.channel.queue_delete(self.name)
        self.connection.close()
