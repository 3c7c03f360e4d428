"""Performs one tenant's steps, one at a time, and records each call."""
import math
import time

from bulk_actions import act_on_selection
from harness import TLS_CERT, TLS_KEY, poll, sql
from missed_audit import count_retries
from observations import Call, Observations, Version
from producer import Producer
from settings import HOSTS, RESILIENT, TLS_ORIGINS
from source_producer import SourceProducer
from sqs_receiver import REGION
from statuses import status_set
from wire import SECRET

# For the fields that a shrunk script leaves out.
DEFAULTS = {"url": "http", "types": ["*"], "retry": "500ms attempts=100",
            "signature": "v1", "timeout_seconds": None, "format": "raw"}


def assert_resilient(settings, fields):
    """The profile supplies the fields that the endpoint was not given."""
    if not fields.keys() & RESILIENT:
        assert (status_set(settings["retry_statuses"])
                == status_set(RESILIENT["retry_statuses"])), settings
        assert settings["retry_any_error"], settings


class Tenant:
    def __init__(self, name, cluster, receiver, broker, sqs, outboxes, queue):
        self.name, self.cluster = name, cluster
        self.receiver, self.broker, self.sqs = receiver, broker, sqs
        config = cluster.config
        self.seen = Observations(
            name, config.get("health.paused_max", math.inf),
            {origin for origin, host in HOSTS.items()
             if config.get("http.proxy")
             and host not in config.get("http.no_proxy", [])},
            config.get("http.proxy_resolves", False))
        self.sources = SourceProducer(cluster, self.seen, outboxes, queue)
        self.producer = Producer(cluster, self.seen, self.sources)
        self.ids = {}
        self.fields = {}  # as in the script; without deleted endpoints
        self.revisions = {}
        if sum(name.encode()) % 2:
            sql(cluster.db, "select postrider.ensure_tenant(%s)", name)
        else:
            cluster.request(0, "PUT", f"/v1/tenants/{name}", {})

    def call(self, step, method, path, body=None, subject="", detail=""):
        def unless_blocked():
            call, response = self.cluster.request(step.get("node", 0), method,
                                                  path, body)
            # A URL is refused while its address is in guard.deny.
            return None if (call.status == 422 and b"address_blocked"
                            in response.body) else (call, response)

        call, response = poll(unless_blocked)
        call.action, call.endpoint = step["do"], step["endpoint"]
        call.subject = subject
        call.detail = detail if call.status < 300 else response.body[:600]
        self.seen.calls.append(call)
        return call, response

    def body_of(self, endpoint):
        """The endpoint's fields for the API, in a valid combination."""
        fields = self.fields[endpoint]
        scheme = fields["url"]
        address = f"{endpoint}.{self.revisions[endpoint]}"
        body = {"auth": None, "batch": None} | fields | {
            "target": None, "client_certificate": None}
        if fields.get("ca_certificate"):
            body["ca_certificate"] = self.receiver.private_ca
        if fields["format"] == "cloudevents-binary":
            body["batch"] = None
        if scheme == "sqs":
            return body | {
                "url": self.sqs.url, "auth": {"type": "grant"}, "batch": None,
                "method": "POST", "target": {"region": REGION},
                "headers": fields.get("headers", {}) | {"X-Address": address}}
        if body["batch"] and scheme != "amqp":
            body["template"] = None
        if scheme == "amqp":
            return body | {
                "url": self.broker.url, "auth": self.broker.auth,
                "batch": None, "method": "POST",
                "target": fields.get("target", {}) | {
                    "exchange": self.broker.exchange, "routing_key": address}}
        if scheme in TLS_ORIGINS and fields.get("client_certificate"):
            body["client_certificate"] = {"certificate": TLS_CERT.read_text(),
                                          "key": TLS_KEY.read_text()}
        port = self.receiver.ports[scheme]
        login = ""
        if body["auth"] == "in the URL":
            login = "user:test@"
            del body["auth"]
        protocol = "https" if scheme in TLS_ORIGINS else "http"
        return body | {
            "url": f"{protocol}://{login}{HOSTS[scheme]}:{port}/{address}"}

    def respond(self, endpoint, mode):
        self.receiver.modes[endpoint] = mode
        if self.broker:
            self.broker.respond(endpoint, mode)

    def create(self, endpoint, fields):
        self.fields[endpoint] = DEFAULTS | fields
        self.revisions[endpoint] = 0
        self.respond(endpoint, "healthy")
        call, response = self.cluster.request(
            0, "POST", "/v1/endpoints", self.body_of(endpoint) | {
                "tenant": self.name, "uid": endpoint, "secret": SECRET})
        assert call.status < 300, response.body
        if fields.get("profile") == "resilient":
            assert_resilient(response.json(), fields)
        self.ids[endpoint] = response.json()["id"]
        self.seen.versions[endpoint] = [
            Version(call.began, call.ended, response.json())]

    def patch(self, step, path):
        endpoint, fields = step["endpoint"], step["fields"]
        before = self.body_of(endpoint)
        self.fields[endpoint] |= fields
        self.revisions[endpoint] += "url" in fields
        # A new profile would fill in omitted fields, with waits of hours.
        body = {name: value for name, value in self.body_of(endpoint).items()
                if name in fields or "profile" in fields
                or value != before.get(name)}
        # PATCH merges `target`, and each broker refuses another's settings.
        current = self.seen.versions[endpoint][-1].settings["target"]
        if current and body.get("target") and (
                body.get("url", before["url"]) != before["url"]):
            body["target"] = dict.fromkeys(current) | body["target"]
        call, response = self.call(step, "PATCH", path, body, detail=fields)
        if call.status == 200:
            self.seen.versions[endpoint].append(
                Version(call.began, call.ended, response.json()))

    def forget(self, endpoint):
        del self.fields[endpoint]
        self.seen.draining.discard(endpoint)

    def read(self, endpoint, path):
        """Like `Cluster.get`, but None once a draining endpoint is gone."""
        _, response = self.cluster.request(0, "GET", path)
        if response.status == 404 and endpoint in self.seen.draining:
            self.forget(endpoint)
            return None
        assert response.status == 200, f"GET {path}: {response.body!r}"
        return response.json()

    def perform(self, step):
        if step["do"] == "publish":
            self.producer.publish(step)
            return
        self.producer.await_filters()
        if step["do"] == "reset_row":
            self.sources.reset_row(step)
        elif step["do"] == "count_retries":
            count_retries(self)
        elif step["do"] == "set_lifetime":
            self.call(step | {"endpoint": ""}, "PATCH",
                      f"/v1/tenants/{self.name}",
                      {"payload_lifetime": step["lifetime"]},
                      detail=step["lifetime"])
        elif step["endpoint"] not in self.fields:
            return
        elif "pick" not in step:
            self.act_on_endpoint(step)
        elif delivery := self.pick(step):
            self.act_on_delivery(step, delivery)

    def act_on_endpoint(self, step):
        endpoint = step["endpoint"]
        scope = {"endpoint": self.ids[endpoint]}
        path = f"/v1/endpoints/{self.ids[endpoint]}"
        # Otherwise it would be unknown where a source's event belongs.
        if step["do"] in ("patch", "delete", "drain"):
            self.sources.await_events()
        match step["do"]:
            case "respond":
                self.respond(endpoint, step["mode"])
                self.seen.calls.append(Call(
                    "respond", time.time(), time.time(), endpoint=endpoint,
                    detail=step["mode"]))
            case "patch":
                self.patch(step, path)
            case "delete":
                self.call(step, "DELETE", path)
                self.forget(endpoint)
            case "drain":
                self.call(step, "POST", f"{path}/delete-when-drained", {})
                self.seen.draining.add(endpoint)
            case "rotate_secret":
                self.call(step, "POST", f"{path}/secret/rotate", {})
            case "replay":
                self.call(step, "POST", "/v1/replays", {"filter": scope | {
                    "tenant": self.name, "status": step["status"]}})
            case "retry_all":
                summary = self.cluster.get(
                    f"/v1/dead-letters/summary?endpoint={self.ids[endpoint]}")
                if summary["count"]:
                    self.call(step, "POST", "/v1/dead-letters/retry",
                              scope | {"expect_count": summary["count"]})
            case "recover_all" | "dismiss" | "acknowledge" | "unacknowledge":
                act_on_selection(self, step)
            case action:
                self.call(step, "POST", f"{path}/{action}", {})

    def pick(self, step):
        """A delivery of the first kind in `pick` that the endpoint has."""
        endpoint = step["endpoint"]
        for kind in step["pick"]:
            if kind == "latest":
                for request in reversed(self.receiver.requests):
                    if request.endpoint == endpoint and request.items:
                        item = request.items[step["index"] % len(request.items)]
                        return self.cluster.get(
                            f"/v1/deliveries/{item.delivery}")
                continue
            field, value = (("event", self.producer.large_event())
                            if kind == "large" else ("state", kind))
            if rows := value and self.cluster.get(
                    f"/v1/deliveries?endpoint={self.ids[endpoint]}"
                    f"&{field}={value}&limit=20")["data"]:
                return rows[step["index"] % len(rows)]
        return None

    def act_on_delivery(self, step, delivery):
        event = delivery["event"]
        match step["do"]:
            case "erase":
                path = f"/v1/events/{event}/payload"
                self.call(step, "DELETE", path, subject=event)
                self.call(step | {"do": "read_erased",
                                  "node": step["node"] + 1},
                          "GET", path, subject=event)
            case "replay_event":
                self.call(step, "POST", f"/v1/events/{event}/replay", {}, event)
            case action:
                self.call(step, "POST",
                          f"/v1/deliveries/{delivery['id']}/{action}", {},
                          delivery["id"], delivery["state"])
