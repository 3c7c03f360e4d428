"""A tenant's contacts and condition, and finding it by name."""
import subprocess
import unittest

import harness
from harness import poll
from mail_case import MailCase
from procedures import commands, shell


class Tenants(MailCase):
    def setUp(self):
        super().setUp()
        self.api, _ = self.enterContext(self.node(None))

    def cli(self, *arguments):
        return harness.postrider(
            *arguments, "--url", f"http://127.0.0.1:{self.api.port}",
            "--token-file", str(harness.API_KEY))

    def contacts(self):
        return self.api.call("GET", "/v1/tenants/acme")["contacts"]

    def test_contacts(self):
        self.tenant(self.api, "acme", " Ops@Example.COM ", "ops@example.com",
                    '"Doe, J." <j+x@bücher.example>', "mailto:o'n@example.com")
        clean = ["Ops@example.com", "j+x@xn--bcher-kva.example",
                 "o'n@example.com"]
        self.assertEqual(self.contacts(), clean)
        for bad in ("", "ops", "a@b", "a b@example.com", "a@example.com/x", 7,
                    "a@example.com, b@example.com", "ü@example.com",
                    "a@example.com, <b@example.com>", "a@[127.0.0.1]",
                    "a@example.com\r\nRCPT TO:<b@example.com>",
                    "a" * 65 + "@example.com", "a@exam,ple.com"):
            response = self.api.request(
                "PATCH", "/v1/tenants/acme", {"contacts": [clean[0], bad]})
            self.assertEqual(response.status, 422, bad)
            self.assertEqual(response.json()["errors"][0]["pointer"],
                             "/contacts/1")
        self.assertEqual(self.api.request("PATCH", "/v1/tenants/acme", {
            "contacts": [f"{n}@example.com" for n in range(11)]}).status, 422)

        link = self.api.call("POST", "/v1/tenants/acme/portal", {})
        for method in ("PUT", "PATCH"):
            self.assertEqual(self.api.request(
                method, "/v1/tenants/acme", {"contacts": []},
                key=link["token"]).status, 403)
        self.api.call("PUT", "/v1/tenants/acme",
                      self.api.call("GET", "/v1/tenants/acme"))
        self.api.call("PATCH", "/v1/tenants/acme", {"name": "Acme"})
        self.api.call("PUT", "/api/v1/app/acme", {"name": "A", "uid": "acme"})
        self.assertEqual(self.contacts(), clean)

        self.cli("tenants", "update",
                 "--contacts", "a@example.com, b@example.com", "acme")
        self.assertEqual(self.contacts(), ["a@example.com", "b@example.com"])
        self.assertIn("b@example.com",
                      str(self.api.call("GET", "/v1/audit-log")["data"][0]))
        self.cli("tenants", "update", "acme", "--contacts", "none")
        self.assertEqual(self.contacts(), [])

        file = self.file("main.toml", b'[[tenant]]\nid = "acme"\n'
                         b'contacts = ["Ops <ops@example.com>"]\n')
        apply = [harness.BINARY, "apply", "--config", file, "--set",
                 f"storage.secret_key_file={harness.MASTER_KEY}"]
        for changes in (True, False):
            self.assertEqual(changes, b"contacts" in subprocess.check_output(
                apply, env=harness.environment(self.db),
                stderr=subprocess.STDOUT))
        self.assertEqual(self.contacts(), ["ops@example.com"])

    def test_svix_email_is_a_contact(self):
        def after(method, email, path="/api/v1/app/acme"):
            metadata = {} if email is None else {"svix.email": email}
            app = self.api.call(method, path, {
                "name": "Acme", "uid": "acme", "metadata": metadata})
            self.assertEqual(app["metadata"], metadata)
            return self.contacts()

        a, b, own = "a@example.com", "b@example.com", "own@example.com"
        self.assertEqual(after("POST", " a@Example.COM", "/api/v1/app"), [a])
        self.api.call("PATCH", "/v1/tenants/acme", {"contacts": [own, a]})
        self.api.call("PATCH", "/api/v1/app/acme", {"name": "Acme Inc."})
        self.assertEqual(self.contacts(), [own, a])
        self.assertEqual(after("PATCH", b), [own, b])
        self.assertIn('"contacts"', self.api.request(
            "GET", "/v1/audit-log?limit=1").body.decode())
        self.assertEqual(after("PUT", f'x, {a}; "Doe, J." <{b}>, {b}'),
                         [own, b, a])
        for no_address in (None, "", "nobody", f"{a}\r\nBcc: {b}"):
            after("PUT", a)
            self.assertEqual(after("PUT", no_address), [own], no_address)
        many = ",".join(f"{n}@example.com" for n in range(12))
        self.assertEqual(len(after("PATCH", many)), 10)
        self.assertEqual(after("PATCH", None), [own])

        link = self.api.call("POST", "/v1/tenants/acme/portal", {})
        self.assertEqual(self.api.request(
            "PATCH", "/api/v1/app/acme", {"metadata": {"svix.email": a}},
            key=link["token"]).status, 403)

    def test_the_manual_makes_contacts_of_stored_svix_emails(self):
        stored = {"acme": '{"svix.email": "a@example.com", "x": "\\" $y"}',
                  "b": "{}", "c": '{"svix.email": "nobody"}',
                  "d": '{"svix.email": "d@example.com"}'}
        for tenant, metadata in stored.items():
            self.tenant(self.api, tenant, "own@example.com")
            self.sql("update postrider.tenant set metadata = %s where id = %s",
                     metadata, tenant)
        rows = ("select contacts, metadata from postrider.tenant "
                "where id = any(%s) order by id")
        before = self.sql(rows, list(stored))
        [script] = commands("notifications.md", "Addresses stored for Svix")
        for _ in range(2):
            shell(script.replace("limit=250", "limit=2"), self.folder,
                  POSTRIDER_URL=f"http://127.0.0.1:{self.api.port}",
                  POSTRIDER_TOKEN_FILE=str(harness.API_KEY))
            self.assertEqual(self.sql(rows, list(stored)), [
                (["own@example.com", *added], metadata)
                for added, (_, metadata) in zip(
                    (["a@example.com"], [], [], ["d@example.com"]), before)])

    def test_search_and_condition(self):
        for tenant, name in (("acme", "ÄRZTE 100%"), ("b_ACME", ""),
                             ("c", "Acme Labs"), ("d", "Other")):
            self.tenant(self.api, tenant, name=name)

        def search(query):
            page = self.api.call("GET", f"/v1/tenants?q={query}")
            return [row["id"] for row in page["data"]], page.get("next_cursor")

        self.assertEqual(search("%20aCMe"), (["acme", "b_ACME", "c"], None))
        self.assertEqual(search("%C3%A4rzte"), (["acme"], None))
        self.assertEqual(search("%25"), (["acme"], None))
        self.assertEqual(search("_"), (["b_ACME"], None))
        first, cursor = search("acme&limit=2")
        self.assertEqual(first + search(f"acme&cursor={cursor}")[0],
                         ["acme", "b_ACME", "c"])

        paused = self.failing(self.api, "acme", "paused", 204)
        poll(lambda: self.received and not self.sql("table postrider.delivery"))
        self.api.call("POST", f"/v1/endpoints/{paused}/pause")
        self.publish(self.api, "acme", "paused")
        self.failing(self.api, "acme", "broken")
        expected = {"state": "failing", "problems": 2, "affected": 2,
                    "missed": 1}
        poll(lambda: expected == self.api.call(
            "GET", "/v1/tenants/acme")["condition"])
        self.assertEqual(
            [row["condition"] for row in
             self.api.call("GET", "/v1/tenants?limit=2")["data"]],
            [expected, {"state": "ok", "problems": 0, "affected": 0}])
        self.assertRegex(self.cli("tenants", "list", "--q", "ärzte", "--plain"),
                         r"^acme\t.*\tfailing\t1\n$")


if __name__ == "__main__":
    unittest.main()
