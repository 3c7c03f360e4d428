"""What a portal token may and may not do to its tenant's endpoints."""
import random
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager

import psycopg2

from harness import TLS_CERT, TLS_KEY, poll, receiver, sql
from portal_case import MASK, PortalCase

# Two values of each field that the portal cannot set; neither is the default.
CLOSED = {
    "rate": (5, 50), "max_in_flight": (2, 64), "timeout_seconds": (2, 60),
    "connect_timeout_seconds": (1, 60), "retry": ("5s 1m", "1s 1s 1s"),
    "retry_statuses": ("500", "400-599"), "ordering": ("strict", "none"),
    "batch": ({"max_events": 5}, {"max_events": 500}),
    "ordering_key": ("event", "header:x"), "gap_timeout_seconds": (5, 0),
    "order_group": ("a", "b"), "profile": ("shop", "relay"),
    "health_policy": ("shop", "default"), "commit_order": (True, False),
    "stream_sequence": (True, False), "http2": (False, True),
    "method": ("PUT", "PATCH"), "retry_any_error": (True, False),
    "template": ({"body": {"a": "${type}"}}, {"body": {"b": 1}})}
CERTIFICATE = {"certificate": TLS_CERT.read_text(), "key": TLS_KEY.read_text()}


class Fields(PortalCase):
    def test_every_field_is_either_offered_or_tested_as_closed(self):
        schemas = self.api.call("GET", "/openapi.json")["components"]["schemas"]
        offered = self.allowed("GET", "/v1/session")["endpoint_fields"]
        self.assertCountEqual(schemas["NewEndpoint"]["properties"],
                              [*offered, *CLOSED, "tenant", "uid", "target"])

    def test_offered_fields_can_be_set(self):
        fields = {"description": "mine", "types": ["a.*"], "format": "envelope",
                  "filter": {"type": ["a.b"]}, "headers": {"X-A": "1"},
                  "signature": "v1 v1a", "url": self.origin + "/mine",
                  "success_statuses": "302",
                  "ca_certificate": TLS_CERT.read_text()}
        created = self.allowed("POST", "/v1/endpoints", self.draft(
            **fields, secret="whsec_" + "A" * 32,
            client_certificate=CERTIFICATE,
            auth={"type": "bearer", "token": "t"}))
        for shown in created, self.allowed("PATCH", self.endpoint(), fields):
            self.assertEqual({name: shown[name] for name in fields}, fields)

    def test_closed_fields_keep_their_values(self):
        for name, (value, other) in CLOSED.items():
            with self.subTest(name):
                self.refused("POST", "/v1/endpoints",
                             self.draft(**{name: value}), name)
                path = self.endpoint(**{name: value})
                before = self.api.call("GET", path)
                for change in other, None:
                    problem = self.refused("PATCH", path, {name: change}, name)
                    self.assertEqual(problem["errors"][0]["pointer"],
                                     f"/{name}")
                self.assertEqual(self.api.call("GET", path), before)
                self.allowed("PATCH", path, {name: value})
                after = self.allowed("PATCH", path, before)
                for each in before, after:
                    del each["version"], each["updated_at"]
                self.assertEqual(after, before)
        self.refused("POST", "/v1/endpoints", self.draft(uid="a"), "uid")
        self.allowed("POST", "/v1/endpoints",
                     self.draft(max_in_flight=32, rate=None))

    def test_a_batch_limit_is_not_reset_by_a_nested_null(self):
        self.refused("PATCH", self.endpoint(batch={"max_events": 5}),
                     {"batch": {"max_events": None}}, "batch")


class OperatorEndpoints(PortalCase):
    settings = ("guard.brokers=127.0.0.1/32", "guard.broker_endpoints=tenants")

    def setUp(self):
        super().setUp()
        # The receiver's port, so that nothing else is ever contacted.
        self.broker = {"url": self.origin.replace("https", "kafka") + "/topic"}

    def test_broker_and_managed_endpoints_can_only_be_viewed(self):
        self.endpoint()
        event = self.deliver(self.tenant)["event"]
        managed = self.endpoint(uid="declared", headers={"X-Shop": "1"})
        sql(self.db, "update postrider.endpoint set managed = true "
            "where uid = 'declared'")
        for path, cause in ((managed, "configuration file"),
                            (self.endpoint(**self.broker), "broker")):
            self.allowed("GET", path + "/health")
            for method, part in (
                    ("PATCH", ""), ("DELETE", ""), ("GET", "/secret"),
                    ("POST", "/pause"), ("POST", "/resume"), ("POST", "/test"),
                    ("POST", "/enable"), ("POST", "/secret/rotate")):
                self.refused(method, path + part, {}, cause)
            self.refused("POST", f"/v1/events/{event}/replay",
                         {"endpoint_ids": [path.split("/")[-1]]}, cause)
        self.assertEqual(self.allowed("GET", managed)["headers"],
                         {"X-Shop": MASK})

    def test_no_endpoint_becomes_a_broker_endpoint(self):
        self.refused("POST", "/v1/endpoints", self.draft(**self.broker), "url")
        self.refused("PATCH", self.endpoint(), self.broker, "url")


class RacingCase(PortalCase):
    @contextmanager
    def operator_transaction(self, statement, then="select %s"):
        """Runs `then` and commits once a request waits for its locks."""
        with ThreadPoolExecutor(1) as pool, closing(
                psycopg2.connect(self.db)) as connection:
            connection.cursor().execute(statement, [self.tenant])
            yield pool
            poll(lambda: sql(self.db, """
                select from pg_stat_activity where wait_event_type = 'Lock'
                and datname = current_database()
                and application_name like '%catalog%'"""))
            connection.cursor().execute(then, [self.tenant])
            connection.commit()


class Credentials(RacingCase):
    def setUp(self):
        super().setUp()
        self.elsewhere, self.leaked = self.enterContext(receiver({}))

    def credentials(self):
        """Each kind, with the pointer that names it."""
        return (
            ("/auth", {"auth": {"type": "bearer", "token": "stored"}}),
            ("/auth", {"auth": {
                "type": "oauth2", "token_url": self.origin + "/token",
                "client_id": "id", "client_secret": "stored"}}),
            ("/client_certificate", {"client_certificate": CERTIFICATE}),
            ("/headers/X-Api-Key", {"headers": {"X-Api-Key": "stored"}}),
            ("/headers/X-Shop", {"headers": {"X-Shop": "stored"}}))

    def test_stored_credentials_stay_with_their_origin(self):
        for pointer, fields in self.credentials():
            path = self.endpoint(**fields)
            name, = fields
            shown = self.allowed("GET", path)[name]
            echoes = [{}] + [{name: shown}] * (MASK in str(shown))
            for url in (self.elsewhere, self.origin.replace("https", "http"),
                        self.origin.replace("127.0.0.1", "localhost")):
                for echo in echoes:
                    problem = self.refused("PATCH", path, {"url": url} | echo,
                                           "scheme, host or port")
                    self.assertEqual(problem["errors"][0]["pointer"], pointer)
            self.allowed("PATCH", path,
                         {"url": self.origin.upper() + "/moved?a=b"})
            self.allowed("PATCH", path, {"url": self.elsewhere} | fields)
            self.allowed("PATCH", path, {"url": self.origin, name: None})

    def test_only_the_credentials_given_reach_the_new_origin(self):
        path = self.endpoint(auth={"type": "bearer", "token": "stored"},
                             headers={"X-Key": "stored", "X-Token": "stored"})
        change = {"url": self.elsewhere, "auth": None,
                  "headers": {"x-key": "new", "x-token": MASK}}
        self.refused("PATCH", path, change, "headers/X-Token")
        change["headers"]["x-token"] = None
        self.allowed("PATCH", path, change)
        self.allowed("POST", path + "/test")
        request, = self.leaked
        self.assertEqual(request.headers["X-Key"], "new")
        self.assertNotIn("stored", str(request.headers))

    def test_a_stored_client_secret_stays_with_its_token_url(self):
        path = self.endpoint(**self.credentials()[1][1])
        auth = self.allowed("GET", path)["auth"] | {"token_url": self.elsewhere}
        response = self.api.request("PATCH", path, {"auth": auth},
                                    key=self.token)
        self.assertEqual(response.json()["errors"][0]["code"], "masked")

    def test_a_credential_added_during_the_request_is_not_redirected(self):
        path = self.endpoint()
        with self.operator_transaction(
                """update postrider.endpoint set auth = '{"type":"bearer"}'
                   where tenant = %s""") as pool:
            result = pool.submit(self.refused, "PATCH", path,
                                 {"url": self.elsewhere}, "auth")
        result.result()


class Health(RacingCase):
    def test_no_sequence_undoes_an_operators_pause_or_disable(self):
        choose = random.Random(23).choice
        path = self.endpoint()
        paused_by, disabled = None, False
        for _ in range(150):
            who, action = choose(
                [("operator", each) for each in
                 ("pause", "resume", "disable", "enable")]
                + [("portal", each) for each in
                   ("pause", "resume", "enable", "test", "edit")] * 2)
            paused = paused_by == "operator"
            if action == "edit":
                self.allowed("PATCH", path, {"url": self.origin + "/edited"})
            elif who == "portal" and {"enable": disabled,
                                      "test": disabled or paused
                                      }.get(action, paused):
                self.refused("POST", f"{path}/{action}", {}, "an operator")
                self.refused("DELETE", path, None, "an operator")
            else:
                self.api.call("POST", f"{path}/{action}",
                              key=self.token if who == "portal" else "")
                paused_by = {"pause": who, "resume": None}.get(action,
                                                               paused_by)
                disabled = {"disable": True, "enable": False}.get(action,
                                                                  disabled)
            health = self.allowed("GET", path)["health"]
            self.assertEqual(
                (health["paused"], "paused_by_portal" in health,
                 health["state"] == "disabled"),
                (paused_by is not None, paused_by == "portal", disabled))

    def test_an_automatic_disable_can_be_undone_unless_confirmed(self):
        path = self.endpoint(url=self.origin + "/gone")

        def let_the_receiver_disable_it():
            self.deliver(self.tenant)
            poll(lambda: self.allowed(
                "GET", path)["health"]["state"] == "suspended")
            # What the engine does once health.max_suspended has passed.
            sql(self.db, """
                update postrider.endpoint_health
                set state = 'disabled', trial_at = null, retire_at = null,
                    suspended_since = null,
                    revision = nextval('postrider.endpoint_health_revision')
                where state = 'suspended'""")

        let_the_receiver_disable_it()
        enabled = self.allowed("POST", path + "/enable")
        self.assertEqual(enabled["health"]["state"], "healthy")
        let_the_receiver_disable_it()
        self.api.call("POST", path + "/disable")
        self.refused("POST", path + "/enable", {}, "an operator disabled")

    def test_retries_and_replays_wait_for_an_operators_resume(self):
        path = self.endpoint(url=self.origin + "/refuse")
        first, second, _ = (self.deliver(self.tenant) for _ in range(3))
        self.api.call("POST", path + "/pause")
        self.allowed("POST", f"/v1/deliveries/{first['delivery']}/retry")
        self.allowed("POST", f"/v1/deliveries/{second['delivery']}/reset")
        self.allowed("POST", "/v1/dead-letters/retry", {"expect_count": 1})
        self.allowed("POST", f"/v1/events/{first['event']}/replay",
                     {"endpoint_ids": [first["endpoint"]]})
        poll(lambda: self.allowed("GET", path + "/health")["held"] == 4)
        self.assertEqual(len(self.allowed("GET", "/v1/attempts")["data"]), 3)

    def test_an_operators_concurrent_action_wins(self):
        for action, method, part in (("disable", "POST", "/enable"),
                                     ("pause", "POST", "/pause"),
                                     ("disable", "DELETE", "")):
            path = self.endpoint()
            with self.operator_transaction(
                    f"select postrider.operate_health(max(id), '', '{action}', "
                    "'') from postrider.endpoint where tenant = %s") as pool:
                result = pool.submit(self.refused, method, path + part, None,
                                     "an operator")
            result.result()

    def test_actions_do_not_deadlock_with_the_circuit_breaker(self):
        for method, part in ("POST", "/resume"), ("DELETE", ""):
            path = self.endpoint()
            self.allowed("POST", path + "/pause")
            # The locks of move_health, in its order.
            with self.operator_transaction(
                    "select from postrider.endpoint where tenant = %s "
                    "for no key update",
                    "select from postrider.endpoint_health h join postrider."
                    "endpoint e on e.id = h.endpoint where tenant = %s "
                    "for update of h nowait") as pool:
                result = pool.submit(self.api.call, method, path + part)
            result.result()


if __name__ == "__main__":
    unittest.main()
