"""Creating, using and revoking portal links, and GET /v1/session."""
import hashlib
import unittest
from datetime import datetime

from harness import node, poll, sql
from portal_case import PortalCase


class Links(PortalCase):
    settings = ("log.level=debug", "retention.every=1s")

    def status(self, token, api=None):
        return (api or self.api).request("GET", "/v1/session", key=token).status

    def key(self, *scopes, **more):
        return self.api.call("POST", "/v1/api-keys",
                             {"scopes": scopes, **more})["key"]

    def stored(self):
        return sql(self.db, "select count(*) from postrider.portal_link "
                   "where tenant = %s", self.tenant)[0][0]

    def test_session_describes_api_keys(self):
        self.assertEqual(self.api.call("GET", "/v1/session"), {
            "scopes": ["ingest", "read", "manage", "admin"], "tenant": None,
            "tenant_name": None, "portal": False, "read_only": False,
            "expires_at": None, "endpoint_fields": None,
            "branding": {"name": None, "color": None, "logo": None}})
        expiry = "2999-01-01T00:00:00.000Z"
        key = self.key("ingest", tenant=self.tenant, expires_at=expiry)
        session = self.api.call("GET", "/v1/session", key=key)
        self.assertEqual(
            [session[name] for name in
             ("scopes", "tenant", "tenant_name", "expires_at", "read_only")],
            [["ingest"], self.tenant, "Acme", expiry, False])
        self.assertTrue(self.api.call("GET", "/v1/session",
                                      key=self.key("read"))["read_only"])
        self.assertEqual(
            self.api.request("DELETE", "/v1/session", key=key).status, 409)

    def test_session_describes_a_link(self):
        for read_only, scopes in (True, ["read"]), (False, ["read", "manage"]):
            link = self.link(read_only=read_only)
            self.assertEqual(link["url"], f"http://127.0.0.1:{self.api.port}"
                             f"/ui/portal#token={link['token']}")
            session = self.api.call("GET", "/v1/session", key=link["token"])
            self.assertEqual(
                [session[name] for name in
                 ("portal", "scopes", "tenant", "read_only", "expires_at")],
                [True, scopes, self.tenant, read_only, link["expires_at"]])
            self.assertEqual("url" in session["endpoint_fields"], not read_only)

    def test_the_lifetime_has_a_default_and_bounds(self):
        for options, seconds in (({}, 3600),
                                 ({"expires_in_seconds": "15m"}, 900),
                                 ({"expires_in_seconds": 604800}, 604800)):
            link = self.link(**options)
            entry, = self.api.call(
                "GET", f"/v1/audit-log?object={link['id']}")["data"]
            lifetime = (datetime.fromisoformat(link["expires_at"])
                        - datetime.fromisoformat(entry["at"]))
            self.assertEqual(round(lifetime.total_seconds() / 60), seconds / 60)
        for seconds in 0, -1, 604801, "soon":
            response = self.api.request(
                "POST", f"/v1/tenants/{self.tenant}/portal",
                {"expires_in_seconds": seconds})
            self.assertEqual(response.json()["errors"][0]["pointer"],
                             "/expires_in_seconds")

    def test_an_expired_link_is_rejected_and_then_deleted(self):
        token = self.link(expires_in_seconds=1)["token"]
        poll(lambda: self.stored() == 2)
        self.assertEqual((self.status(token), self.status(self.token)),
                         (401, 200))
        sql(self.db, "update postrider.portal_link set expires_at = now()")
        self.assertEqual(self.status(self.token), 401)

    def test_revocation_is_immediate_on_every_node(self):
        second, _ = self.enterContext(node(self.db, "node.name=second"))
        path = f"/v1/tenants/{self.tenant}/portal"
        one, foreign = self.link(), self.link(self.other)
        for token, revoke in (
                (one["token"], ("DELETE", f"{path}/{one['id']}")),
                (self.token, ("DELETE", path)),
                (foreign["token"], ("DELETE", f"/v1/tenants/{self.other}"))):
            self.assertEqual(self.status(token, second), 200)
            self.assertEqual(
                self.api.call(*revoke), {"revoked": 2} if revoke[1] == path
                else None)
            self.assertEqual(self.status(token, second), 401)
        self.api.call("PUT", f"/v1/tenants/{self.other}", {})
        self.assertEqual(self.status(foreign["token"]), 401)

    def test_signing_out_revokes_only_that_token(self):
        self.api.call("DELETE", "/v1/session", key=self.viewer)
        self.assertEqual((self.status(self.viewer), self.status(self.token)),
                         (401, 200))

    def test_a_tenants_key_manages_only_its_own_links(self):
        key = self.key("manage", tenant=self.tenant)
        own = f"/v1/tenants/{self.tenant}/portal"
        foreign = self.link(self.other)
        self.api.call("POST", own, key=key)
        for method, path in (("POST", f"/v1/tenants/{self.other}/portal"),
                             ("DELETE", f"/v1/tenants/{self.other}/portal"),
                             ("DELETE", f"{own}/{foreign['id']}")):
            response = self.api.request(method, path, key=key)
            self.assertEqual(response.status, 404)
        self.assertEqual(self.status(foreign["token"]), 200)

    def test_a_link_beyond_the_limit_revokes_the_oldest(self):
        sql(self.db, """
            insert into postrider.portal_link
              (public_id, digest, tenant, read_only, session, expires_at)
            select gen_random_uuid(), sha256(n::text::bytea), %s, false, '',
                   now() + interval '1 day' from generate_series(1, 998) n""",
            self.tenant)
        newest = self.link()["token"]
        self.assertEqual(self.stored(), 1000)
        self.assertEqual(
            [self.status(each) for each in (self.token, self.viewer, newest)],
            [401, 200, 200])

    def test_links_are_not_api_keys(self):
        keys = ("select generation, (select count(*) from postrider.api_key) "
                "from postrider.api_key_generation")
        before = sql(self.db, keys)
        token = self.link()["token"]
        self.assertEqual(sql(self.db, keys), before)
        self.assertEqual(self.status(token.replace("prt_", "pr_")), 401)

    def test_links_wait_for_older_api_nodes(self):
        sql(self.db, "insert into postrider.node (id, name, migrations, "
            "lease_ms) values (gen_random_uuid(), 'old', 72, 600000)")
        self.addCleanup(sql, self.db,
                        "delete from postrider.node where name = 'old'")
        response = self.api.request("POST", f"/v1/tenants/{self.tenant}/portal")
        self.assertEqual(response.json()["code"], "upgrade_in_progress")

    def test_actions_are_audited_and_the_token_is_kept_only_as_a_hash(self):
        link = self.api.call("POST", f"/v1/tenants/{self.other}/portal",
                             idempotency_key="stored")
        token = link["token"]
        self.api.call("POST", "/v1/endpoints", self.draft(tenant=self.other),
                      key=token, idempotency_key="stored")
        (digest,), = sql(self.db, "select digest from postrider.portal_link "
                         "where tenant = %s", self.other)
        self.assertEqual(bytes(digest), hashlib.sha256(token.encode()).digest())
        self.assertEqual(self.api.request("GET", "/v1/nodes", key=token).status,
                         403)
        self.api.call("DELETE", "/v1/session", key=token)
        self.assertEqual(self.status(token), 401)
        entries = self.api.call("GET", f"/v1/audit-log?tenant={self.other}")
        self.assertEqual(
            [(each["action"], each["actor"]) for each in entries["data"][:3]],
            [("portal_link.revoked", link["id"]),
             ("endpoint.created", link["id"]),
             ("portal_link.created", "configuration")])
        traces = [self.api.log.read_text(),
                  self.admin.request("GET", "/metrics").body.decode()]
        for table in "audit_log", "portal_link", "kept_answer":
            traces.append(str(
                sql(self.db, f"select t::text from postrider.{table} t")))
        for trace in traces:
            self.assertNotIn(token[4:], trace)
            self.assertNotIn(token.encode().hex(), trace)

    def test_each_link_has_its_own_idempotency_keys(self):
        def create(key):
            return self.api.call("POST", "/v1/endpoints", self.draft(), key=key,
                                 idempotency_key="k" * 255)["secret"]

        keys = (self.key("manage", tenant=self.tenant), "", self.token,
                self.link()["token"])
        secrets = [create(key) for key in keys]
        self.assertEqual(len(set(secrets)), len(keys))
        self.assertEqual([create(key) for key in keys], secrets)
        for key in self.viewer, self.link(self.other)["token"]:
            self.assertEqual(self.api.request(
                "POST", "/v1/endpoints", self.draft(), key=key,
                idempotency_key="k" * 255).status, 403)


if __name__ == "__main__":
    unittest.main()
