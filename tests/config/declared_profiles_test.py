"""[[profile]] and api.default_profile."""
import itertools
import json
import tempfile
import unittest

import harness
from declared import TENANT, DeclaredTest
from node_case import NodeCase
from ports import free_port

PROFILES = """
[[profile]]
name = "House"
ordering = "none"
rate = 500
retry = "quick"
health_policy = "calm"
signature = "header=X-House signed=${timestamp}.${body}"
headers = { X-Version = "1", X-Region = "eu" }
template.headers = { Idempotency-Key = "${event_id}", X-Topic = "a/${type}" }
filter = '{"payload": {"order": [17]}}'

[[profile]]
name = "bulk"
batch = { max_events = 5 }
types = ["order.*"]
headers = { x-version = "2" }

[[profile]]
name = "put"
method = "PUT"

[[profile]]
name = "empty"

[[retry_policy]]
name = "quick"
waits = ["10ms"]

[[health_policy]]
name = "calm"
degraded_after = 77
""" + TENANT
DEFAULT = 'api.default_profile = " House"\n' + PROFILES
BROKERS = "guard.brokers=127.0.0.1/32"
AMQP = {"url": f"amqp://127.0.0.1:{free_port()}/",
        "target": {"exchange": "e"}, "types": ["never"],
        "auth": {"type": "basic", "username": "u", "password": "p"}}


def settings(endpoint):
    return {name: value for name, value in endpoint.items() if name not in (
        "id", "secret", "version", "created_at", "updated_at", "health")}


def path_of(endpoint):
    return f"/v1/endpoints/{endpoint['id']}"


class ProfileCase(unittest.TestCase):
    def draft(self, **fields):
        return {"tenant": self.tenant, "url": self.origin + "/hook",
                "types": ["order.*"], **fields}

    def create(self, api, key="", **fields):
        return api.call("POST", "/v1/endpoints", self.draft(**fields), key=key)

    def assert_refused(self, response, status, text):
        self.assertEqual(response.status, status, response.body)
        self.assertIn(text, response.body.decode())


class SharedFileCase(ProfileCase, NodeCase):
    """For tests that do not change the node's file, which is `config`."""

    settings = (BROKERS,)

    @classmethod
    def setUpClass(cls):
        file = cls.enterClassContext(
            tempfile.NamedTemporaryFile("w", suffix=".toml"))
        print(cls.config, file=file, flush=True)
        cls.variables = {"POSTRIDER_CONFIG": file.name}
        super().setUpClass()

    def setUp(self):
        super().setUp()
        self.statuses = {}
        self.origin, self.received = self.enterContext(
            harness.receiver(self.statuses))


class NamedProfiles(SharedFileCase):
    config = PROFILES

    def test_switching_equals_creating_with_the_new_profile(self):
        api = self.api
        own = {"description": "mine", "headers": {"X-Token": "secret"}}
        keeping = {None, "shop", "relay", "railhook-out"}
        for pair in itertools.permutations(
                [*keeping, "house", "bulk", "put", "svix"], 2):
            if keeping.issuperset(pair):
                continue
            with self.subTest(pair=pair):
                old, new = (self.create(api, profile=name, **own)
                            for name in pair)
                self.assertEqual(settings(new), settings(
                    api.call("PATCH", path_of(old), {"profile": pair[1]})))
                for each in old, new:
                    api.call("DELETE", path_of(each))
        api.call("PATCH", path_of(self.create(api, profile="house", **own)),
                 {"profile": "bulk", "headers": {"X-New": "1"}})
        harness.sql(self.db, "select postrider.publish(%s, 'order.paid', "
                    "'{\"order\":17}')", self.tenant)
        headers = harness.poll(lambda: self.received)[0].headers
        self.assertEqual(
            [headers[f"X-{name}"]
             for name in ("Token", "New", "Version", "Region", "House")],
            ["secret", "1", "2", None, None])

    def test_a_profile_is_validated_together_with_the_endpoint(self):
        api = self.api
        for fields, cause in (
                (AMQP, "/batch"), ({"format": "cloudevents-binary"}, "/batch"),
                ({"template": {"body": "${payload}"}}, "batch"),
                ({"headers": {f"X-{n}": "1" for n in range(50)}}, "most 50")):
            self.assert_refused(api.request("POST", "/v1/endpoints", self.draft(
                profile="bulk", **fields)), 422, cause)
            self.assert_refused(api.request(
                "PATCH", path_of(self.create(api, **fields)),
                {"profile": "bulk"}), 422, cause)
        made = self.create(api, profile="bulk", types=None)
        self.assertEqual(made["types"], ["order.*"])
        self.assert_refused(
            api.request("PATCH", path_of(made), {"profile": "hause"}), 422,
            "did you mean")

    def test_its_name_does_not_change_what_is_retried(self):
        api = self.api
        self.statuses["/hook"] = 401
        self.create(api, profile="empty", retry="10ms attempts=5")
        api.call("POST", "/v1/events?wait=30s",
                 {"tenant": self.tenant, "type": "order.paid", "payload": {}})
        self.assertEqual(len(self.received), 2)

    def test_new_profiles_wait_for_older_nodes(self):
        api = self.api
        self.addCleanup(harness.sql, self.db,
                        "delete from postrider.node where name = 'old'")
        harness.sql(self.db, """
            insert into postrider.node (id, name, lease_ms, migrations, role)
            values (gen_random_uuid(), 'old', 600000, 97, 'api')""")
        made = self.create(api, profile="shop")
        for name in "empty", "svix":
            self.assert_refused(
                api.request("PATCH", path_of(made), {"profile": name}), 409,
                "upgrade_in_progress")


class DefaultProfile(SharedFileCase):
    config = DEFAULT

    def portal_token(self):
        return self.api.call("POST", f"/v1/tenants/{self.tenant}/portal",
                             {})["token"]

    def test_null_overrides_the_profile_of_a_new_endpoint(self):
        made = self.create(self.api, template=None, ordering=None)
        self.assertEqual((made["template"], made["ordering"], made["rate"]),
                         (None, "fifo", 500))

    def test_a_portal_token_gets_the_default_and_no_other(self):
        api = self.api
        token = self.portal_token()
        made = self.create(api, token)
        self.assertEqual(settings(made), settings(self.create(api)))
        self.assertEqual(
            api.call("GET", "/v1/session", key=token)["endpoint_defaults"],
            {name: made[name] for name in ("filter", "signature")})
        api.call("PATCH", path_of(made), settings(made), key=token)
        for name, value in (("profile", None), ("profile", "none"),
                            ("profile", "empty"), ("ordering", "fifo"),
                            ("template", None), ("rate", None)):
            for request in (
                    ("POST", "/v1/endpoints", self.draft(**{name: value})),
                    ("PATCH", path_of(made), {name: value})):
                self.assert_refused(api.request(*request, key=token), 403, name)

    def test_a_portal_move_keeps_only_the_headers_of_the_profile(self):
        api = self.api
        token = self.portal_token()
        move = {"url": self.origin.replace("https", "http")}
        for prefix in "/v1/endpoints/", f"/api/v1/app/{self.tenant}/endpoint/":
            plain = self.create(api)
            api.call("PATCH", prefix + plain["id"], move, key=token)
            self.assertEqual(api.call("GET", path_of(plain))["headers"],
                             {"X-Version": "1", "X-Region": "eu"})
            edited = self.create(api, headers={"X-Region": "own"})
            self.assert_refused(api.request(
                "PATCH", prefix + edited["id"], move, key=token),
                403, "X-Region")

    def test_the_svix_api_takes_the_secrets_of_the_default_profile(self):
        api = self.api
        for secret in "abc", "0f" * 16:
            made = api.call("POST", f"/api/v1/app/{self.tenant}/endpoint",
                            {"url": self.origin, "secret": secret})
            stored = api.call("GET", path_of(made) + "/secret")
            self.assertEqual(stored["secret"], secret)


class ProfileFiles(ProfileCase, DeclaredTest):
    tenant = "acme"

    def serve(self, text, name="main", *options):
        return self.enterContext(self.node(
            self.write(text, f"{name}.toml"), f"node.name={name}", BROKERS,
            *options))

    def reload(self, api, text):
        self.write(text)
        return api.request("POST", "/v1/config/reload")

    def test_a_node_without_the_profile_delivers_and_edits_its_endpoints(self):
        front = self.serve(PROFILES, "main", "node.role=api")
        other = self.serve("", "other")
        made = self.create(front, profile="house", headers={"x-region": "us"})
        self.assertEqual(made["retry"], "10ms")
        self.assertIn(":77", self.endpoints("health_rules")[None])
        headers = self.deliver().headers
        self.assertEqual((headers["X-Version"], headers.get_all("X-Region")),
                         ("1", ["us"]))
        self.assertIn("X-House", headers)
        self.assert_refused(
            other.request("POST", "/v1/endpoints", self.draft(profile="house")),
            422, "must be one of gember, ")
        echo = settings(made)
        del echo["health_policy"]  # a node takes only policies that it has
        self.assertEqual(settings(other.call("PATCH", path_of(made), echo)),
                         settings(made))
        self.assertEqual(
            settings(other.call("PATCH", path_of(made), {"profile": None})),
            settings(self.create(other, headers={"x-region": "us"})))

    def test_placeholders_are_not_variables_in_any_form_of_template(self):
        self.variables = {"type": "wrong", "HOOK": "wrong"}
        text = '{"body": {"a_env": "HOOK", "b": "${type}"}}'
        file = self.write(text + "\r\n", "template.json", "utf-8-sig")
        config = TENANT
        for n, line in enumerate((
                'template.body = { a_env = "HOOK", b = "${type}" }',
                f"template = '{text}'", f'template_file = "{file}"')):
            config += (f'[[profile]]\nname = "p{n}"\n{line}\n'
                       + self.endpoint(f"via{n}", f'profile = "p{n}"')
                       + self.endpoint(f"own{n}", line))
        self.assertNotIn("not expanded", self.apply(config))
        api = self.serve(config)
        self.assertEqual(self.reload(api, config).json()["changes"], [])
        self.deliver()
        harness.poll(lambda: len(self.received) == 6)
        self.assertEqual({each.body for each in self.received},
                         {b'{"a_env":"HOOK","b":"order.paid"}'})

    def test_a_reload_reaches_new_and_declared_endpoints(self):
        declared = self.endpoint("file", 'profile = "house"')
        api = self.serve(PROFILES + declared)
        self.create(api, uid="before", profile="house")
        changed = PROFILES.replace("rate = 500", "rate = 9") + declared
        self.assertEqual(self.reload(api, changed).status, 200)
        self.create(api, uid="after", profile="house")
        self.assertEqual(self.reload(api, changed).json()["changes"], [])
        stale = self.serve(PROFILES + declared, "stale")
        self.assertIn("a newer file", stale.log.read_text())
        self.assert_refused(self.reload(api, TENANT + declared), 422,
                            "declare others with [[profile]]")
        self.assertEqual(self.endpoints("rate"),
                         {"before": 500, "file": 9, "after": 9})
        self.reload(api, TENANT + self.endpoint("file"))
        self.assertEqual(self.endpoints("rate"),
                         {"before": 500, "file": None, "after": 9})

    def test_the_default_applies_to_new_http_endpoints_only(self):
        api = self.serve(PROFILES + self.endpoint("file"))
        before = self.create(api, uid="before")
        self.reload(api, DEFAULT + self.endpoint("file"))
        api.call("PATCH", path_of(before), {"ordering": "strict"})
        self.create(api, uid="native")
        self.create(api, uid="null", profile=None)
        self.create(api, uid="none", profile="None")
        self.create(api, uid="named", profile="empty")
        self.create(api, uid="broker", **AMQP)
        svix, url = "/api/v1/app/acme/endpoint", self.origin + "/"
        made = api.call("POST", svix,
                        {"url": url, "uid": "svix", "channels": ["c"]})
        self.assertEqual((made["rateLimit"], made["channels"]), (500, ["c"]))
        self.assertIn("17", self.endpoints("filter::text")["svix"])
        for uid in "put", "before":
            api.call("PUT", f"{svix}/{uid}", {"url": url})
        node = ("--url", f"http://127.0.0.1:{api.port}",
                "--token-file", str(harness.API_KEY), "--json", "--quiet")
        for uid, *options in ("cli",), ("cli-none", "--profile", "none"):
            harness.postrider("endpoints", "create", url, "--tenant", "acme",
                              "--types", "a", "--uid", uid, *options, *node)
        rows = self.write(f"uid,url,profile\nrow,{url}a,\nrow-none,{url}b,none",
                          "rows.csv")
        harness.postrider("import", "endpoints", str(rows), "--tenant", "acme",
                          "--types", "a", *node)
        self.assertEqual(self.endpoints("profile"), {
            "named": "empty",
            **dict.fromkeys(("native", "svix", "put", "cli", "row"), "house"),
            **dict.fromkeys(("file", "before", "null", "none", "broker",
                             "cli-none", "row-none"))})
        self.assertEqual(self.endpoints("signature")["svix"],
                         "header=X-House signed=${timestamp}.${body}")
        listed = json.loads(harness.postrider("endpoints", "profiles", *node))
        self.assertEqual([(one["name"], one["built_in"], one["fields"]["rate"])
                          for one in listed["data"] if one["default"]],
                         [("house", False, 500)])

    def test_a_portal_move_keeps_the_template_of_a_removed_profile(self):
        api = self.serve(DEFAULT)
        token = api.call("POST", "/v1/tenants/acme/portal", {})["token"]
        plain, edited = self.create(api), self.create(api)
        api.call("PATCH", path_of(edited),
                 {"template": {"headers": {"X-Pin": "1234"}}})
        self.reload(api, TENANT)
        move = {"url": self.origin.replace("https", "http"), "headers": None}
        for made, expected in (plain, plain["template"]), (edited, None):
            moved = api.call("PATCH", path_of(made), move, key=token)
            self.assertEqual(moved["template"], expected)

    def test_errors_name_the_line_and_repeat_no_secret(self):
        head = '[[profile]]\nname = "p"\n'
        self.variables = {"HOOK": "hunter2"}
        self.write("").chmod(0o644)
        for text, error in (
                *((f'{head}{key} = "hunter2"', f"profile.{key}: cannot")
                  for key in ("url", "secret", "auth", "client_certificate",
                              "tenant", "uid", "profile")),
                (head + 'secret_env = "HOOK"', "profile.secret: cannot"),
                (head + 'headers.Authorization = "hunter2"', "is a credential"),
                (head + 'headers.X-Api-Key_env = "HOOK"', "is a credential"),
                (head + 'headers.X-Postrider-A = "1"', "set by Postrider"),
                (head + 'template.headers.Authorization = "hunter2 ${type}"',
                 "template.headers.Authorization: is a credential"),
                (head + 'template.headers.X-Postrider-A = "1"', "by Postrider"),
                (head + 'template.body.a = "${typo}"', "template.body.a: "),
                (head + 'template.body.a = 1\nbatch = {}', "batch"),
                (head + "rate = -1", ":3:1: error: profile.rate"),
                (head + 'orderin = "none"', "did you mean"),
                (head + head, "already declared"),
                (head.replace('"p"', '"Svix"'), "built-in profile"),
                (head.replace('"p"', '"none"'), "is reserved"),
                ("[[profile]]", "profile.name: is missing"),
                ('api.default_profile = "svx"', "must be one of"),
                (f'api.default_profile = "p"\n{head}target.exchange = "e"',
                 "applies to HTTP endpoints")):
            with self.subTest(text=text):
                output = self.apply(text, code=3)
                self.assertIn(error, output)
                self.assertNotIn("hunter2", output)
                self.assertNotIn("move the secret", output)


if __name__ == "__main__":
    unittest.main()
