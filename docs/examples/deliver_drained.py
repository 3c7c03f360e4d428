"""Delivers the messages of `postrider drain --to` from a RabbitMQ queue.

Needs pika, and AMQP_URL and QUEUE in the environment. It sends one request at a
time until the queue is empty. After a failure it skips that endpoint's other
messages, leaves them all in the queue and exits with 1, so run it again.

It has no SSRF protection and no receiver's credentials. Signatures date from
the drain: for a receiver that checks their age, sign again in `deliver`.
"""
import http.client
import os
import sys
from contextlib import closing
from urllib.parse import urlsplit

import pika  # type: ignore[import]

PREFIX = "X-Postrider-"


def deliver(headers: dict[str, str], body: bytes) -> None:
    if PREFIX + "Url" not in headers:
        raise ValueError("the message is not for an HTTP endpoint")
    url = urlsplit(headers.pop(PREFIX + "Url"))
    method = headers.pop(PREFIX + "Method")
    connect = (http.client.HTTPSConnection if url.scheme == "https"
               else http.client.HTTPConnection)
    with closing(connect(url.netloc, timeout=20)) as receiver:
        receiver.request(
            method, url.path + (url.query and "?" + url.query), body,
            {name: value.encode() for name, value in headers.items()})
        status = receiver.getresponse().status
    if not 200 <= status < 300:
        raise ValueError(f"status {status}")


def main() -> int:
    failed: set[str] = set()
    with pika.BlockingConnection(
            pika.URLParameters(os.environ["AMQP_URL"])) as broker:
        channel = broker.channel()
        while True:
            message, properties, body = channel.basic_get(os.environ["QUEUE"])
            if message is None:
                return 1 if failed else 0
            headers = {name: str(value)
                       for name, value in (properties.headers or {}).items()}
            if properties.content_type:
                headers["content-type"] = properties.content_type
            headers.pop(PREFIX + "Tenant", None)
            endpoint = headers.pop(PREFIX + "Endpoint-Id", "")
            if endpoint in failed:
                continue
            try:
                deliver(headers, body)
            except (OSError, ValueError, http.client.HTTPException) as error:
                print(f"{endpoint}: {error}", file=sys.stderr)
                failed.add(endpoint)
            else:
                channel.basic_ack(message.delivery_tag)


if __name__ == "__main__":
    sys.exit(main())
