"""Fixed seeds of the combination generator break no guarantee."""
import os
import subprocess
import sys
from pathlib import Path

from harness import BINARY
from http_receiver import NGINX
from rabbitmq import rabbitmq

SEEDS = "1-16" if "POSTRIDER_LONG" in os.environ else "1-4"

if __name__ == "__main__":
    if not NGINX:
        print("skipped: nginx is not installed")
        sys.exit(77)
    # It starts its own PostgreSQL, since an open transaction of any other test
    # would delay the endpoints with commit_order.
    with rabbitmq() as broker:
        sys.exit(subprocess.call([
            Path(__file__).with_name("run"), "--binary", BINARY, "--no-shrink",
            "--seeds", SEEDS, "--jobs", "2", "--broker", str(broker.port)]))
