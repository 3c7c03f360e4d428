"""A test case with helpers that wait for conditions."""
from harness import poll
from insight_case import InsightCase

OK = {"state": "ok", "affected": 0}


class ProblemCase(InsightCase):
    def condition(self, endpoint):
        return self.get("/v1/endpoints/{id}", endpoint)["condition"]

    def reaches(self, endpoint, **expected):
        """Waits for a condition with these fields, and returns it."""
        seen = {}

        def matches():
            seen.clear()
            seen.update(self.condition(endpoint))
            return expected.items() <= seen.items()

        poll(matches, lambda: f"expected {expected}, but got {seen}")
        return dict(seen)

    def problems(self, **query):
        return self.get("/v1/problems", **query)

    def own(self, name, status=204, **fields):
        """An endpoint with a path and an event type of its own."""
        self.statuses[f"/{name}"] = status
        return self.endpoint(f"/{name}", types=[name], **fields)

    def requests(self, name):
        return [one for one in self.received if one.path == f"/{name}"]
