"""The dashboard's files are served without a key, under a strict policy."""
import gzip
import http.client
import unittest
from contextlib import closing
from pathlib import Path

import harness
from ports import free_port

DIST = Path(__file__).resolve().parents[2] / "dashboard/dist"
TYPES = {".css": "text/css", ".html": "text/html", ".js": "text/javascript",
         ".svg": "image/svg+xml", ".txt": "text/plain"}
POLICY = ("default-src 'none'; script-src 'self'; style-src 'self'; "
          "img-src 'self' data:; connect-src 'self'; base-uri 'none'; "
          "form-action 'none'; require-trusted-types-for 'script'; "
          "frame-ancestors ")


def fetch(port, path, method="GET", body=None, **headers):
    with closing(http.client.HTTPConnection(
            "127.0.0.1", port, timeout=harness.TIMEOUT)) as connection:
        connection.request(method, path, body, {
            name.replace("_", "-"): value for name, value in headers.items()})
        got = connection.getresponse()
        return harness.Response(got.status, got.headers, got.read())


class Pages(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.db = cls.enterClassContext(harness.migrated_database())
        cls.incoming_port = free_port()
        cls.api, cls.admin = cls.enterClassContext(harness.node(
            cls.db, f"incoming.listen=127.0.0.1:{cls.incoming_port}"))

    def get(self, path, method="GET", **headers):
        return fetch(self.api.port, path, method, **headers)

    def test_every_built_file_is_served_plain_and_compressed(self):
        files = list(DIST.iterdir())
        self.assertIn(DIST / "app.js", files)
        for file in files:
            with self.subTest(file.name):
                plain = self.get(f"/ui/{file.name}?v=1")
                self.assertEqual(plain.body, file.read_bytes())
                self.assertEqual(plain.headers.get_content_type(),
                                 TYPES[file.suffix])
                for name, value in (
                        ("X-Content-Type-Options", "nosniff"),
                        ("Referrer-Policy", "no-referrer"),
                        ("Cache-Control", "no-cache"),
                        ("Vary", "Accept-Encoding"),
                        ("Content-Security-Policy", POLICY + "'none'")):
                    self.assertEqual(plain.headers.get_all(name), [value])
                packed = self.get(f"/ui/{file.name}", Accept_Encoding="gzip")
                self.assertEqual(gzip.decompress(packed.body), plain.body)
                self.assertNotEqual(packed.headers["ETag"],
                                    plain.headers["ETag"])

    def test_both_pages_are_the_index_and_cannot_be_framed_by_default(self):
        for path in "/ui/", "/ui/portal":
            page = self.get(path, Accept="text/html")
            self.assertEqual(page.body, (DIST / "index.html").read_bytes())
            self.assertEqual(page.headers["Content-Security-Policy"],
                             POLICY + "'none'")

    def test_only_the_portal_can_be_framed_by_the_configured_origins(self):
        origins = "https://app.example.com", "http://127.0.0.1:3000"
        setting = f"portal.frame_origins={','.join(origins)}"
        with harness.node(self.db, setting, "node.name=framed") as (api, _):
            for path, ancestors in (
                    ("/ui/portal", " ".join(origins)), ("/ui/", "'none'"),
                    ("/ui/index.html", "'none'")):
                self.assertEqual(
                    fetch(api.port, path).headers["Content-Security-Policy"],
                    POLICY + ancestors)

    def test_gzip_is_used_only_when_accepted(self):
        for accepted, expected in (
                ("gzip, deflate, br, zstd", "gzip"), ("br;q=0, GZIP", "gzip"),
                ("gzip;q=0.5", "gzip"), ("gzip;q=0", None), ("br", None),
                ("gzip; q=0.000, identity;q=1", None), ("", None)):
            got = self.get("/ui/app.js", Accept_Encoding=accepted)
            self.assertEqual(got.headers["Content-Encoding"], expected,
                             accepted)

    def test_a_cached_file_is_not_sent_again(self):
        tag = self.get("/ui/app.js").headers["ETag"]
        for cached in tag, f'"other", W/{tag}', "*":
            got = self.get("/ui/app.js", If_None_Match=cached)
            self.assertEqual((got.status, got.headers["ETag"]), (304, tag))
        self.assertEqual(self.get("/ui/app.css", If_None_Match=tag).status, 200)

    def test_head_has_the_length(self):
        self.assertEqual(
            int(self.get("/ui/app.js", "HEAD").headers["Content-Length"]),
            (DIST / "app.js").stat().st_size)

    def test_redirects_are_relative(self):
        for path, location in ("/ui", "ui/"), ("/ui/portal/", "../portal"):
            got = self.get(path)
            self.assertEqual((got.status, got.headers["Location"]),
                             (308, location))

    def test_nothing_else_is_served(self):
        for path in "/ui/missing.js", "/ui/../v1/tenants", "/ui//app.js":
            self.assertEqual(self.get(path).status, 404, path)
        self.assertEqual(self.get("/uix").status, 401)
        refused = self.get("/ui/", "POST")
        self.assertEqual((refused.status, refused.headers["Allow"]),
                         (405, "GET, HEAD"))
        for port in self.incoming_port, self.admin.port:
            self.assertEqual(fetch(port, "/ui/").status, 404)

    def test_paths_do_not_become_metric_labels(self):
        self.get("/ui/app.js")
        self.get("/ui/missing.js")
        metrics = self.admin.request("GET", "/metrics").body.decode()
        self.assertIn('route="other"', metrics)
        self.assertNotIn("/ui", metrics)

    def test_a_payload_cannot_become_a_page_of_this_origin(self):
        self.api.call("PUT", "/v1/tenants/acme")
        key = f"Bearer {harness.API_KEY.read_text().strip()}"
        event = self.api.call("POST", "/v1/events", {
            "tenant": "acme", "type": "a.b", "content_type": "text/html",
            "payload_base64": "PGgxPmhpPC9oMT4="})
        path = f"/v1/events/{event['id']}/payload"
        self.assertEqual(self.get(path).status, 401)
        got = self.get(path, Authorization=key)
        self.assertEqual(got.body, b"<h1>hi</h1>")
        for name, value in (
                ("Content-Disposition", "attachment"),
                ("X-Content-Type-Options", "nosniff"),
                ("Content-Security-Policy", "default-src 'none'; sandbox")):
            self.assertEqual(got.headers[name], value)


if __name__ == "__main__":
    unittest.main()
