"""Fixed seeds of the combination generator break no guarantee."""
import os
import subprocess
import sys
from pathlib import Path

from harness import BINARY
from http_receiver import NGINX
from rabbitmq import rabbitmq

SHORT_SEEDS = range(1, 5)
SEEDS = range(1, 17) if "POSTRIDER_LONG" in os.environ else SHORT_SEEDS

if __name__ == "__main__":
    if not NGINX:
        print("skipped: nginx is not installed")
        sys.exit(77)
    # It starts its own PostgreSQL, since an open transaction of any other test
    # would delay the endpoints with commit_order.
    with rabbitmq() as broker:
        sys.exit(subprocess.call([
            Path(__file__).with_name("run"), "--binary", BINARY, "--no-shrink",
            "--seeds", ",".join(map(str, SEEDS)), "--jobs", "2",
            "--broker", str(broker.port)]))
