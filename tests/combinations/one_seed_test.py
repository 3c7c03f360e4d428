"""Half of one seed, without RabbitMQ and nginx, breaks no guarantee."""
import sys

from fixed_seeds import PLAIN_SEED, PLAIN_TENANTS, run_seeds

if __name__ == "__main__":
    sys.exit(run_seeds([PLAIN_SEED], "--plain", "--tenant", *PLAIN_TENANTS))
