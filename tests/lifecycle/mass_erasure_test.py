"""Erasing the payloads of over a thousand queued events, one request each."""
import unittest
from concurrent.futures import ThreadPoolExecutor

from lifecycle_case import LifecycleCase


class MassErasure(LifecycleCase):
    def test_erasure_reaches_any_number_of_queued_events(self):
        self.endpoint(rate=0.001)
        self.publish([0])
        self.wait(lambda: self.requests)
        events = self.publish(range(1000)) + self.publish(range(50))
        with ThreadPoolExecutor(16) as pool:
            list(pool.map(lambda event: self.api.call(
                "DELETE", f"/v1/events/{event}/payload"), reversed(events)))
        self.wait(lambda: self.states() == {"succeeded": 1, "cancelled": 1050})


if __name__ == "__main__":
    unittest.main()
