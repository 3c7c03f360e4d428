"""Fixed seeds of the combination generator break no guarantee."""
import os
import sys

from fixed_seeds import LONG_SEEDS, SHORT_SEEDS, run_seeds
from http_receiver import NGINX

SEEDS = LONG_SEEDS if "POSTRIDER_LONG" in os.environ else SHORT_SEEDS

if __name__ == "__main__":
    if not NGINX:
        print("skipped: nginx is not installed")
        sys.exit(77)
    sys.exit(run_seeds(SEEDS, "--jobs", "2"))
