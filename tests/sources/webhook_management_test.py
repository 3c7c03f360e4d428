"""Webhook sources through the API, the CLI and the configuration file."""
import base64
import json
import re
import ssl
import unittest
from contextlib import closing
from urllib.request import Request, urlopen

import harness
import psycopg2
from harness import poll, sql
from runtime_case import table
from webhook_case import SECRET, WebhookCase, github, post

BODY = {"provider": "github", "secret": SECRET}


class Management(WebhookCase):
    def request(self, method, name, body=None, key=""):
        return self.node.api.request(method, f"/v1/sources/{name}", body, key)

    def test_validates_and_never_shows_the_secret(self):
        self.node = self.start(self.source())
        self.assertTrue(poll(lambda: self.node.status().get("state")))
        for keys, pointer in (
                ({"provider": "githbu"}, "provider"),
                ({"secret": None}, "secret"),
                ({"secret": " \n"}, "secret"), ({"tenant": "nobody"}, "tenant"),
                ({"provider": "standard", "secret": "whsec_"}, "secret"),
                ({"provider": "standard", "secret": "whpk_AAAA"}, "secret"),
                ({"tolerance_seconds": 5}, "tolerance_seconds"),
                ({"algorithm": "sha1"}, "algorithm"),
                ({"forward_headers": ["X-Gitlab-Token"]}, "forward_headers/0"),
                ({"forward_headers": ["X-Signature"]}, "forward_headers/0"),
                ({"id_header": "X-Gitlab-Token"}, "id_header"),
                ({"type_prefix": "a+b"}, "type_prefix"),
                ({"provider": "twilio", "public_url": "x"}, "public_url"),
                ({"provider": "hmac", "signed_content": "{id}"},
                 "signed_content"),
                ({"provider": "hmac", "timestamp_header": "T",
                  "signed_content": "{body}"}, "signed_content")):
            response = self.request("PUT", "a",
                                    {"tenant": "acme"} | BODY | keys)
            self.assertEqual(response.status, 422, keys)
            self.assertEqual(response.json()["errors"][0]["pointer"],
                             "/" + pointer)
        body = {"tenant": "acme", "rate": 2.5} | BODY
        self.assertEqual([self.request("PUT", name, body).status
                          for name in ("a", "a", "z", "shop", "a+b")],
                         [201, 200, 201, 409, 422])
        shown = self.node.status("a")
        self.assertEqual((shown["kind"], shown["path"], shown["rate"]),
                         ("webhook", "/in/a", 2.5))
        self.assertEqual(self.request("PUT", "a", shown).json(), shown)
        self.assertEqual(self.status_with("a"), 200)
        first = self.node.api.call("GET", "/v1/sources?limit=2")
        second = self.node.api.call(
            "GET", f"/v1/sources?limit=2&cursor={first['next_cursor']}")
        self.assertEqual([row["id"] for row in first["data"] + second["data"]],
                         ["a", "shop", "z"])
        audit = self.node.api.call("GET", "/v1/audit-log?object=a")["data"]
        self.assertEqual([row["action"] for row in audit], ["source.created"])
        stored = sql(self.db, "select s::text || encode(secrets, 'escape') "
                     "from postrider.webhook_source as s")
        self.assertNotIn("provider's", str((first, audit, stored))
                         + self.node.log.read_text())

    def test_the_list_waits_for_rejections_that_are_being_written(self):
        self.node = self.start("")
        self.put("gh")
        sql(self.db, """
            create function slow() returns trigger language plpgsql
              as 'begin perform pg_sleep(1); return null; end';
            create trigger slow after insert on postrider.webhook_rejection
              execute function slow()""")
        self.status_with("gh", "wrong")
        self.assertTrue(poll(lambda: sql(self.db, """
            select 1 from pg_stat_activity
            where wait_event = 'PgSleep' and datname = current_database()""")))
        self.assertEqual(self.rejections("gh"), {"bad_signature": 1})

    def test_requests_count_while_their_source_is_being_changed(self):
        self.node = self.start("")
        for name in "gh", "fixed", "other":
            self.put(name)
        self.status_with("fixed", "wrong")
        self.assertEqual(self.rejections("fixed"), {"bad_signature": 1})
        with closing(psycopg2.connect(self.db)) as change, change:
            change.cursor().execute(
                "update postrider.webhook_source set updated_at = now() "
                "where id <> 'other'")
            self.assertEqual(self.status_with("fixed"), 200)
            for count in 1, 2:
                for name in "gh", "other":
                    self.status_with(name, "wrong")
                self.assertEqual(self.rejections("other"),
                                 {"bad_signature": count})
        self.assertEqual(
            (self.rejections("gh"),
             sql(self.db, "select source from postrider.webhook_acceptance")),
            ({"bad_signature": 2}, [("fixed",)]))

    def test_the_separate_listener_uses_the_certificate_of_the_api(self):
        node = self.start(
            table("source", name="gh", tenant="acme", **BODY),
            "incoming.listen=127.0.0.1:0",
            f"api.tls_certificate_file={harness.TLS_CERT}",
            f"api.tls_key_file={harness.TLS_KEY}")
        port = re.search(r"webhooks on port (\d+)", node.log.read_text())[1]
        request = Request(f"https://127.0.0.1:{port}/in/gh", b"{}",
                          github(b"{}"))
        with urlopen(request, context=ssl.create_default_context(
                cafile=harness.TLS_CERT)) as response:
            self.assertEqual(response.status, 200)

    def test_a_tenant_cannot_take_over_an_id(self):
        self.node = self.start("")
        self.node.api.call("PUT", "/v1/tenants/other", {})
        own, other = (self.node.api.call("POST", "/v1/api-keys", {
            "tenant": tenant, "scopes": ["manage"]})["key"]
            for tenant in ("acme", "other"))
        self.assertEqual(self.request("PUT", "gh", BODY, own).status, 201)
        self.status_with("gh", "wrong")
        self.assertEqual(self.rejections("gh"), {"bad_signature": 1})
        for method, path in ("GET", ""), ("DELETE", ""), ("GET", "/rejections"):
            self.assertEqual(
                self.request(method, "gh" + path, key=other).status, 404)
        self.assertEqual(
            self.node.api.call("GET", "/v1/sources", key=other)["data"], [])
        self.assertEqual(self.request(
            "PUT", "gh", BODY | {"tenant": "acme"}, other).status, 403)
        for key in other, "":
            taken = self.request("PUT", "gh", BODY | {"tenant": "other"}, key)
            self.assertEqual(taken.json()["code"], "source_id_taken")
            self.assertNotIn(b"acme", taken.body)
        for status in 204, 404:
            self.assertEqual(self.request("DELETE", "gh", key=own).status,
                             status)
        self.assertEqual(self.status_with("gh"), 404)
        self.assertEqual(self.request("PUT", "gh", BODY, other).status, 409)
        self.assertEqual(self.request("PUT", "gh", BODY, own).status, 201)
        self.request("DELETE", "gh")
        self.put("gh", tenant="other")
        self.assertEqual(self.rejections("gh"), {})

        self.node.api.call("DELETE", "/v1/tenants/other")
        self.assertEqual(self.status_with("gh"), 404)
        self.assertEqual(self.request("PUT", "gh", BODY, own).status, 409)
        sql(self.db, "insert into postrider.webhook_source "
            "(id, tenant, settings) "
            "select n, 'acme', '{}' from generate_series(1, 1000) as n")
        self.assertEqual(self.request("PUT", "new", BODY, own).json()["code"],
                         "tenant_quota")

    def test_waits_for_older_nodes(self):
        self.node = self.start("")
        sql(self.db, "insert into postrider.node (id, name, role, migrations) "
            "values (gen_random_uuid(), 'old', 'api', 65)")
        self.assertEqual(self.request("PUT", "gh", BODY | {"tenant": "acme"})
                         .json()["code"], "upgrade_in_progress")
        sql(self.db, "update postrider.node set migrations = 131, "
            "heartbeat_at = now() where name = 'old'")
        self.put("gh")
        for provider in "basic", "token":
            self.assertEqual(self.request("PUT", "new", {
                "tenant": "acme", "provider": provider, "secret": "a:b"}
            ).json()["code"], "upgrade_in_progress")

    def test_reseals_under_a_new_master_key(self):
        self.node = self.start("")
        for name in "abc":
            self.put(name)
        self.put("a", secret="second")
        self.node.stop()
        new = base64.b64encode(b"n" * 32).decode() + "\n"
        keys = self.folder / "master.key"
        keys.write_text(new + harness.MASTER_KEY.read_text())
        config = self.folder / "keys.toml"
        config.write_text(f'[storage]\nsecret_key_file = "{keys}"\n')

        def secrets(*words):
            return json.loads(harness.postrider(
                "secrets", *words, "--json", "--config", str(config),
                db=self.db))

        self.assertEqual([key["secrets"] for key in secrets("status")["keys"]],
                         [0, 3])
        self.assertEqual(secrets("reseal", "--batch", "2")["resealed"], 3)
        keys.write_text(new)
        with harness.node(self.db,
                          f"storage.secret_key_file={keys}") as (api, _):
            for name, secret in ("a", SECRET), ("a", "second"), ("c", SECRET):
                self.assertEqual(post(api.port, f"/in/{name}", b"{}",
                                      github(b"{}", secret)).status, 200)
            sql(self.db, "update postrider.webhook_source set secrets = "
                "(select secrets from postrider.webhook_source where id = 'c') "
                "where id = 'b'")
            self.assertTrue(poll(lambda: post(
                api.port, "/in/b", b"{}", github(b"{}")).status == 503))

    def test_command_line(self):
        self.node = self.start("")
        file = self.folder / "secret"
        file.write_text(SECRET + "\r\n")
        words = ("sources", "put", "gh", "--tenant", "acme", "--provider",
                 "github", "--secret-file", str(file), "--json")
        shown = json.loads(self.node.cli(
            *words, "--rate", "50", "--max-body", "1KiB", "--type-prefix", "gh",
            "--forward-header", "A", "--forward-header", "B").stdout)
        self.assertLessEqual({"rate": 50, "max_body_bytes": 1024,
                              "forward_headers": ["A", "B"],
                              "type_prefix": "gh"}.items(), shown.items())
        self.assertEqual(self.status_with("gh"), 200)
        file.write_text("second")
        self.assertEqual(self.node.cli(*words, "--grace", "0s").returncode, 0)
        self.assertEqual(self.status_with("gh"), 401)
        self.assertIn("bad_signature",
                      self.node.cli("sources", "rejections", "gh").stdout)
        self.assertRegex(self.node.cli("sources").stdout, r"gh\s+webhook.*acme")
        self.node.cli("sources", "delete", "gh", "--yes")
        self.assertEqual(self.status_with("gh", "second"), 404)

    def test_configuration_file_and_own_listener(self):
        def text(**keys):
            return table("source", **{"name": "gh", "tenant": "acme"}
                         | BODY | keys)

        self.node = self.start('[incoming]\nlisten = "127.0.0.1:0"\n' + text())
        port = int(re.search(r"incoming webhooks on port (\d+)",
                             self.node.log.read_text())[1])
        self.assertEqual(post(port, "/in/gh", b"{}", github(b"{}")).status, 200)
        for path in "/v1/sources", "/openapi.json", "/in/../v1/nodes":
            self.assertEqual(
                harness.Client(port).request("GET", path).status, 404)
        self.assertTrue(self.node.status("gh")["managed"])

        base = self.node.file.read_text().replace(text(), "")
        self.node.reload(base + text(secret="second", kind="webhook"))
        self.assertEqual([self.status_with("gh", secret)
                          for secret in (SECRET, "second")], [200, 200])
        self.node.file.write_text(base + text(provider="gitlub"))
        refused = self.node.api.request("POST", "/v1/config/reload")
        self.assertIn(b"gitlab", refused.body)

        def apply(declared, *options):
            self.node.file.write_text(base + declared)
            return harness.postrider(
                "apply", "--config", str(self.node.file), *options, "--set",
                f"storage.secret_key_file={harness.MASTER_KEY}", "--set",
                "guard.allow=127.0.0.1/32", db=self.db)

        self.assertNotIn("source gh", apply(text(secret="second")))
        difference = apply(text(secret="third", rate=5), "--dry-run")
        self.assertRegex(difference, r"(?s)source gh.*rate.*secret")
        self.assertNotIn("third", difference)
        self.assertIn("source gh", apply("", "--prune"))
        self.assertTrue(poll(lambda: self.status_with("gh", "second") == 404))


if __name__ == "__main__":
    unittest.main()
