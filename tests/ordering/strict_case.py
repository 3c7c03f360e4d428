"""A strict endpoint whose receiver fails event 1."""
from ordering_case import OrderingCase

GAP_TIMEOUTS = "postrider_ordering_gap_timeouts_total"
DEFERRALS = 'postrider_deferrals_total{reason="ordering"}'


class StrictCase(OrderingCase):
    def setUp(self):
        self.failing = {1: 500}
        super().setUp()

    def respond(self, request):
        return self.failing.get(request.number, 204)

    def block(self, followers=(2, 3), **fields):
        """Returns the endpoint and the delivery that blocks it."""
        path = self.endpoint(**{"ordering": "strict", "retry": "1h",
                                "gap_timeout_seconds": 0, **fields})
        self.send(1, *followers)
        self.wait_blocked(len(followers))
        return path, f"/v1/deliveries/{self.requests[0].id}"
