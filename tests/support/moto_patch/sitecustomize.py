"""Makes moto keep a FIFO group's order after a visibility timeout, as SQS does.

moto 5.1 releases the expired messages of a batch one by one while it scans the
queue. It skips all but the last of them, since their group still looks busy.

Python imports this file at startup when its folder is in PYTHONPATH.
"""
import threading
import time

from moto.sqs.models import Queue, SQSBackend

scan = SQSBackend.receive_message
scanning = threading.Lock()


def receive_message(backend, name, count, wait_seconds, *rest):
    queue = backend.get_queue(name)
    deadline = time.monotonic() + wait_seconds
    while True:
        with scanning:
            queue.pending_message_groups = {
                message.group_id for message in list(queue.pending_messages)
                if not message.visible}
            messages = scan(backend, name, count, 0, *rest)
        if messages or time.monotonic() >= deadline:
            return messages
        time.sleep(0.02)


# The property, which changes during a scan, becomes a plain attribute.
del Queue.pending_message_groups
SQSBackend.receive_message = receive_message
