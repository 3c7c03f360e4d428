"""The kinds of receiver, and how the events are spread over their tenants."""
import random
from dataclasses import dataclass
from functools import cache

from .workload import TENANTS

FIRST_PORT = 18443


@cache
def zipf_tenants() -> list[int]:
    # The length is prime, so that failures and signature samples, which go by
    # an event's last digits, reach every tenant.
    weights = [1 / rank for rank in range(1, TENANTS + 1)]
    return random.Random(1).choices(range(TENANTS), weights, k=250_007)


@dataclass(frozen=True)
class Profile:
    origins: int = 1
    http2: bool = True  # Of several origins, every other one offers it.
    idle_seconds: int = 75  # 0 closes the connection after each request.
    zipf: bool = False
    failures: bool = False

    def tenant_of(self, number: int) -> int:
        """The first events, which are the warm-up, go to every tenant."""
        if not self.zipf or number < TENANTS:
            return number % TENANTS
        return zipf_tenants()[number % len(zipf_tenants())]

    def port_of(self, tenant: int) -> int:
        return FIRST_PORT + tenant % self.origins

    def url_of(self, tenant: int) -> str:
        return f"https://127.0.0.1:{self.port_of(tenant)}/{tenant}"

    def offers_http2(self, origin: int) -> bool:
        return self.http2 and origin % 2 == 0


PROFILES = {
    "warm": Profile(),
    "long-tail": Profile(origins=TENANTS, idle_seconds=5, zipf=True,
                         failures=True),
    "closing": Profile(http2=False, idle_seconds=0),
}
