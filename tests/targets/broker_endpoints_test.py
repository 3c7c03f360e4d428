"""The fields, permissions and SSRF protection of broker endpoints."""
import json
import socket
import unittest
from contextlib import closing

from harness import API_KEY, postrider, sql
from node_case import NodeCase

AUTH = {"type": "basic", "username": "relay", "password": "hunter2-hunter2"}
AMQP = {"tenant": "acme", "types": ["*"], "url": "amqp://127.0.0.2/shop",
        "auth": AUTH, "target": {"exchange": "app.events"}}
HTTP = {"tenant": "acme", "types": ["*"], "url": "https://127.0.0.1/"}
KAFKA = {"url": "kafka://127.0.0.2/orders"}


class BrokerEndpointsCase(NodeCase):
    """The tests share the tenant acme; each reads only its own endpoints."""

    settings = ("guard.brokers=127.0.0.2/32",)

    def setUp(self):
        self.api.call("PUT", "/v1/tenants/acme", {})

    def add_older_node(self, migrations):
        sql(self.db, """
            insert into postrider.node (id, name, lease_ms, migrations, role)
            values (gen_random_uuid(), 'old', 600000, %s, 'api')""", migrations)
        self.addCleanup(sql, self.db,
                        "delete from postrider.node where name = 'old'")

    def create(self, body):
        made = self.api.call("POST", "/v1/endpoints", body)
        return f"/v1/endpoints/{made['id']}"

    def tenant_key(self):
        return self.api.call("POST", "/v1/api-keys", {
            "name": "acme", "scopes": ["manage"], "tenant": "acme"})["key"]


class BrokerEndpointsTest(BrokerEndpointsCase):
    def test_names_the_field_that_is_wrong(self):
        for fields, pointer, detail in (
                ({"url": "amqp://u:p@127.0.0.2/"}, "/auth", "conflicts"),
                ({"url": "amqp://u:p/q@127.0.0.2/"}, "/url", "percent-encoded"),
                ({"url": "kafka://127.0.0.2/t?acks=1"}, "/url", "`target`"),
                ({"url": "amqp://127.0.0.2/a/b/c"}, "/url", "%2F"),
                ({"target": {"exchange": "x", "unroutable": "skip"}},
                 "/target/unroutable", "retry, fail or drop"),
                ({"target": {"exchange": "x", "exchange_type": "queue"}},
                 "/target/exchange_type", "topic"),
                ({"target": {"exchange": "", "exchange_type": "topic"}},
                 "/target/exchange_type", "default exchange"),
                ({"url": "amqp://127.0.0.2,127.0.0.2"}, "/url", "several"),
                ({"url": "amqp://127.0.0.1"}, "/url", "guard.brokers"),
                ({"url": "amqp://127.0.0.2:5432"}, "/url", "port 5432"),
                ({"url": "http://127.0.0.2/", "target": None}, "/url", "SSRF"),
                ({"url": HTTP["url"]}, "/target", "broker endpoints"),
                ({"target": None}, "/target", "exchange"),
                ({"target": "app.events"}, "/target", "object"),
                ({"target": {"exchange": True}}, "/target/exchange", "string"),
                ({"target": {"exchange": "e", "cacert": "/etc/passwd"}},
                 "/target", "no setting `cacert`"),
                ({"target": {"exchange": "e", "routing_key": "{id}"}},
                 "/target/routing_key", "{type}"),
                ({"auth": None}, "/auth", "basic"),
                ({"auth": {"type": "bearer", "token": "t"}}, "/auth", "basic")):
            with self.subTest(fields):
                response = self.api.request("POST", "/v1/endpoints",
                                            AMQP | fields)
                self.assertEqual(response.status, 422)
                [error] = response.json()["errors"]
                self.assertEqual(error["pointer"], pointer)
                self.assertIn(detail, error["detail"])

    def test_takes_the_login_from_the_url(self):
        shown = self.api.call("GET", self.create(
            AMQP | {"url": "amqp://ann:p%2Fq@127.0.0.2/%2F", "auth": None}))
        self.assertEqual((shown["url"], shown["auth"]["username"]),
                         ("amqp://127.0.0.2/%2F", "ann"))

    def test_a_symfony_query_becomes_the_path_and_fields(self):
        for rest, path, expected in (
                ("/%2f/m?heartbeat=60&auto_setup=false&", "/%2f/m", {}),
                ("/v/m?", "/v/m", {}),
                ("?exchange[name]=a.b&queues[q][binding_keys][]=k&cacert=/c",
                 "/%2F/a.b", {}),
                ("/v/m?exchange%5Bname%5D=a/b+c?", "/v/a%2Fb%20c%3F", {}),
                ("/v/m?vhost=/&confirm_timeout=0", "/%2F/m", {}),
                ("/v?exchange[name]=", "/v", {"target": {"exchange": ""}}),
                ("/v/m?exchange[type]=x-hash&exchange[flags]=0&auto_setup=0",
                 "/v/m", {}),
                ("/v/m?exchange[type]=topic&confirm_timeout=2.5"
                 "&connect_timeout=3&exchange[default_publish_routing_key]=k",
                 "/v/m", {
                     "timeout_seconds": 2.5, "connect_timeout_seconds": 3,
                     "target": {"exchange_type": "topic",
                                "routing_key": "k"}})):
            with self.subTest(rest):
                made = self.api.call("POST", "/v1/endpoints", AMQP | {
                    "url": "amqp://127.0.0.2" + rest, "target": None})
                self.assertEqual(made["url"], "amqp://127.0.0.2" + path)
                self.assertEqual({name: made[name] for name in (
                    "target", "timeout_seconds", "connect_timeout_seconds")
                    if made.get(name)}, expected)

    def test_fields_take_precedence_over_a_query(self):
        url = "amqp://127.0.0.2/v?exchange[type]=topic&confirm_timeout=2"
        made = self.api.call("POST", "/v1/endpoints", AMQP | {
            "url": url, "timeout_seconds": 9,
            "target": {"exchange": "e", "exchange_type": "direct"}})
        self.assertEqual((made["timeout_seconds"], made["target"]),
                         (9, {"exchange": "e", "exchange_type": "direct"}))
        changed = self.api.call("PATCH", f"/v1/endpoints/{made['id']}",
                                {"url": url})
        self.assertEqual((changed["timeout_seconds"], changed["target"]),
                         (2, {"exchange": "e", "exchange_type": "topic"}))

    def test_names_an_unsupported_option_but_not_its_value(self):
        for rest, detail in (
                ("127.0.0.2?password=hunter2", "`password`"),
                ("127.0.0.2?hartbeat=hunter2", "`hartbeat`"),
                ("127.0.0.2?exchange[nme]=hunter2", "`exchange[nme]`"),
                ("127.0.0.2?cacert=/hunter2", "http.ca_file"),
                ("127.0.0.2?verify=false", "`verify`"),
                ("127.0.0.2?exchange[type]=topic&exchange[flags]=0",
                 "auto_setup=false"),
                ("127.0.0.2?confirm_timeout=nan", "`confirm_timeout`"),
                ("127.0.0.2?connect_timeout=61", "`connect_timeout`"),
                ("127.0.0.2?heartbeat=%", "percent-encoded"),
                ("ann:p?hunter2@127.0.0.2", "percent-encoded")):
            with self.subTest(rest):
                response = self.api.request(
                    "POST", "/v1/endpoints", AMQP | {"url": "amqps://" + rest})
                [error] = response.json()["errors"]
                self.assertEqual(error["pointer"], "/url")
                self.assertIn(detail, error["detail"])
                self.assertNotIn(b"hunter2", response.body)

    def test_patch_merges_target_and_checks_the_result(self):
        path = self.create(AMQP)
        shown = self.api.call("GET", path)
        self.assertEqual(shown["max_in_flight"], 256)
        self.assertEqual(self.api.call("PATCH", path, shown)["target"],
                         AMQP["target"])
        printed = postrider(
            "endpoints", "update", shown["id"], "--json", "--target-setting",
            "routing_key=a.{type}", "--token-file", str(API_KEY),
            "--url", f"http://127.0.0.1:{self.api.port}")
        self.assertEqual(json.loads(printed)["target"],
                         {"exchange": "app.events", "routing_key": "a.{type}"})
        logged = self.api.call("GET", "/v1/audit-log?limit=1")["data"][0]
        self.assertEqual(logged["after"]["target"]["routing_key"], "a.{type}")
        self.assertEqual(
            self.api.call("PATCH", path,
                          {"target": {"routing_key": None}})["target"],
            AMQP["target"])
        for patch in ({"target": {"exchange": None}}, {"target": None},
                      {"auth": None}, {"url": HTTP["url"]}):
            self.assertEqual(self.api.request("PATCH", path, patch).status, 422)
        for table in ("endpoint", "endpoint_secret", "audit_log"):
            self.assertNotIn("hunter2", str(sql(
                self.db, f"select t::text from postrider.{table} t")))

    def test_tenant_key_can_only_read_a_broker_endpoint(self):
        key = self.tenant_key()
        broker = self.create(AMQP | {"stream_sequence": True})
        own = self.create(HTTP)
        svix = "/api/v1/app/acme/endpoint/" + broker.rpartition("/")[2]
        before = self.api.call("GET", broker, key=key)
        for method, path, body in (
                ("POST", "/v1/endpoints", AMQP),
                ("PATCH", own, {name: AMQP[name]
                                for name in ("url", "auth", "target")}),
                ("PATCH", broker, {"target": {"exchange": "other"}}),
                ("PATCH", broker, {"url": HTTP["url"], "target": None}),
                ("POST", broker + "/pause", {}),
                ("POST", broker + "/disable", {}),
                ("POST", broker + "/secret/rotate", {}),
                ("POST", broker + "/sequence/raise", {"last": 9}),
                ("POST", broker + "/delete-when-drained", {}),
                ("DELETE", broker, None),
                ("PATCH", svix, {"url": HTTP["url"]}),
                ("DELETE", svix, None)):
            with self.subTest(method=method, path=path, body=body):
                self.assertEqual(
                    self.api.request(method, path, body, key).status, 403)
        self.assertEqual(self.api.call("GET", broker), before)

    def test_name_is_checked_against_the_broker_allowlist_at_connect(self):
        with closing(socket.create_server(("127.0.0.1", 0))) as trap:
            port = trap.getsockname()[1]
            path = self.create(AMQP | {"url": f"amqp://localhost:{port}"})
            result = self.api.call("POST", path + "/test", {})
            self.assertEqual(result["error"], "address_blocked")
            trap.setblocking(False)
            self.assertRaises(BlockingIOError, trap.accept)

    def test_refused_while_an_older_node_runs(self):
        self.add_older_node(62)
        response = self.api.request("POST", "/v1/endpoints", AMQP)
        self.assertEqual((response.status, response.json()["code"]),
                         (409, "upgrade_in_progress"))

    def test_a_partial_change_to_oauthbearer_waits_for_older_nodes(self):
        bearer = {"auth": {"type": "bearer", "token": "t"}}
        kafka, http = self.create(HTTP | KAFKA), self.create(HTTP | bearer)
        self.add_older_node(80)
        for path, patch, status in (
                (kafka, bearer, 409), (http, KAFKA, 409),
                (kafka, {"auth": {"type": "grant"}}, 409),
                (kafka, {"auth": AUTH}, 200), (kafka, KAFKA, 200),
                (http, bearer, 200)):
            with self.subTest(patch):
                self.assertEqual(
                    self.api.request("PATCH", path, patch).status, status)

    def test_the_kind_of_target_selects_the_allowlist_of_a_token_url(self):
        for_http, for_kafka = ({"auth": {
            "type": "oauth2", "client_id": "a", "client_secret": "b",
            "token_url": f"https://127.0.0.{last}/"}} for last in (1, 2))
        http, kafka = self.create(HTTP), self.create(HTTP | KAFKA)
        self.api.call("PATCH", http, for_http)
        self.api.call("PATCH", kafka, for_kafka)
        svix = "/api/v1/app/acme/endpoint/" + kafka.rpartition("/")[2]
        for method, path, body in (
                ("POST", "/v1/endpoints", HTTP | KAFKA | for_http),
                ("PATCH", http, KAFKA), ("PATCH", http, for_kafka),
                ("PATCH", kafka, {"url": HTTP["url"]}),
                ("PATCH", svix, {"url": HTTP["url"]}),
                ("PATCH", kafka, for_http)):
            with self.subTest(path=path, body=body):
                response = self.api.request(method, path, body)
                self.assertEqual(response.status, 422)
                self.assertRegex(response.body, b"token_url.*SSRF")


class OpenToTenants(BrokerEndpointsCase):
    settings = (*BrokerEndpointsCase.settings, "guard.broker_endpoints=tenants")

    def test_operator_can_open_brokers_to_tenants(self):
        self.api.call("POST", "/v1/endpoints", AMQP, key=self.tenant_key())


if __name__ == "__main__":
    unittest.main()
