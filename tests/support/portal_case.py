"""A node with two tenants per test, and portal tokens of the first."""
from harness import poll, receiver
from node_case import NodeCase

MASK = "********"


class PortalCase(NodeCase):
    @classmethod
    def setUpClass(cls):
        cls.origin, cls.received = cls.enterClassContext(
            receiver({"/refuse": 400, "/gone": 410}))
        super().setUpClass()

    def setUp(self):
        super().setUp()
        self.other = self.new_tenant()
        self.token = self.link()["token"]
        self.viewer = self.link(read_only=True)["token"]

    def new_tenant(self):
        return super().new_tenant(name="Acme")

    def link(self, tenant="", **options):
        return self.api.call(
            "POST", f"/v1/tenants/{tenant or self.tenant}/portal", options)

    def draft(self, **fields):
        return {"tenant": self.tenant, "url": self.origin + "/hook",
                "types": ["*"], **fields}

    def endpoint(self, **fields):
        """Creates one as the operator and returns its path."""
        created = self.api.call("POST", "/v1/endpoints", self.draft(**fields))
        return f"/v1/endpoints/{created['id']}"

    def deliver(self, tenant):
        """Publishes to a tenant with one endpoint; returns the attempt."""
        event = self.api.call("POST", "/v1/events", {
            "tenant": tenant, "type": "a.b", "payload": {}})["id"]
        return poll(lambda: [
            each for each in self.api.call(
                "GET", f"/v1/attempts?tenant={tenant}")["data"]
            if each["event"] == event])[0]

    def allowed(self, method, path, body=None):
        return self.api.call(method, path, body, key=self.token)

    def refused(self, method, path, body, *words):
        """Expects 403 with these words, and returns the problem document."""
        response = self.api.request(method, path, body, key=self.token)
        self.assertEqual(response.status, 403, (path, body, response.body))
        for word in words:
            self.assertIn(word, response.json()["detail"])
        return response.json()
