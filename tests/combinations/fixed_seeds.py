"""The seeds that the test suites run."""
import subprocess
from pathlib import Path

from harness import BINARY

SHORT_SEEDS = range(1, 4)
LONG_SEEDS = range(1, 17)
# Two nodes deliver, and one of them is killed.
PLAIN_SEED = 14
# These start with a fifo, strict, grouped, batched and templated stream.
PLAIN_TENANTS = ["t1", "t2", "t3", "t4", "t5"]


def run_seeds(seeds, *options):
    """Returns the exit code of `run`.

    It starts its own PostgreSQL, since an open transaction of any other test
    would delay the endpoints with commit_order.
    """
    return subprocess.call([
        Path(__file__).with_name("run"), "--binary", BINARY, "--no-shrink",
        "--seeds", ",".join(map(str, seeds)), *options])
