"""The portal and session commands, and the [portal] settings."""
import base64
import json
import unittest

import harness
from command_case import CommandCase, NodeCommandCase

LOGOS = {
    "png": b"\x89PNG\r\n\x1a\n\x00\n\n \xff",
    "jpeg": b"\xff\xd8\xff\xe0\x00",
    "webp": b"RIFF\x04\x00\x00\x00WEBP",
    "svg+xml": b'\xef\xbb\xbf<?xml version="1.0"?>\r\n<!-- a > b -->\n'
               b'<!DOCTYPE svg [<!ENTITY a "b">]><svg/>'}
NORMALIZED = {
    "url=HTTPS://Hooks.Example:443/Base/": '"https://hooks.example/Base"',
    "color=1A73E8": '"#1a73e8"',
    "color=#F0a": '"#ff00aa"',
    "frame_origins=HTTPS://App.Example/, http://*.b.example:81":
        '["https://app.example", "http://*.b.example:81"]'}
REJECTED = {
    "url=hooks.example": "not a base URL",
    "url=https://h.example/?a=b": "query",
    "url=https://h.example/ui/": "must end before /ui",
    "color=red;x": "hexadecimal",
    "name=" + "x" * 101: "100 bytes",
    "frame_origins=*": "every site",
    "frame_origins=https://*.com": "domain after the wildcard",
    "frame_origins=app.example": "not an origin such as https://app.",
    "frame_origins=https://a.example/page": "remove the path",
    "frame_origins=https://a.example;script-src": "not an origin",
    "frame_origins=https://a.example https://b.example": "space",
    "frame_origins=https://[::1]": "IPv6",
    "frame_origins=" + "https://a.example," * 33: "at most 32",
    "logo_file=page": "not a PNG, JPEG, WebP or SVG",
    "logo_file=large": "128",
    "logo_file=missing": "cannot read"}


class Commands(NodeCommandCase):
    def test_links_are_created_inspected_and_revoked(self):
        def create(options=""):
            link = self.json(f"portal create {self.tenant} {options}")
            self.write("token", link["token"])
            return link

        show = "session get --token-file token"
        link = create("--read-only --expires 15m")
        session = self.json(show)
        self.assertEqual((session["read_only"], session["expires_at"]),
                         (True, link["expires_at"]))
        revoke = f"portal revoke {self.tenant}"
        self.cli(f"{revoke} --link ''", 2, "the value is empty")
        self.cli(revoke, 6, "--yes")
        self.cli(f"{revoke} --link {link['id']}")
        self.cli(show, 6, "revoked")
        create()
        self.cli("session end --token-file token")
        create()
        self.assertEqual(self.json(f"{revoke} --yes"), {"revoked": 1})


class Settings(CommandCase):
    def setUp(self):
        super().setUp()
        self.serve((500, ""))

    def test_values_are_normalized_or_rejected(self):
        self.write("page", "<html><svg/></html>")
        self.write("large", LOGOS["png"].ljust(128 * 1024 + 1))
        for setting, value in NORMALIZED.items():
            self.assertIn(f"{setting.split('=')[0]} = {value}",
                          self.cli(f"config show --set 'portal.{setting}'"))
        for setting, cause in REJECTED.items():
            self.cli(f"config show --set 'portal.{setting}'", 3,
                     f"portal.{setting.split('=')[0]}", cause)

    def test_branding_reaches_the_session_and_is_reloaded(self):
        db = self.enterContext(harness.migrated_database())
        self.write("logo", LOGOS["png"])
        api, _ = self.enterContext(harness.node(
            db, "portal.name=Zoë <Shop>", "portal.color=#123",
            "portal.url=https://hooks.example/base/",
            f"portal.logo_file={self.folder / 'logo'}"))
        api.call("PUT", "/v1/tenants/acme", {})
        link = api.call("POST", "/v1/tenants/acme/portal")
        self.assertEqual(link["url"], "https://hooks.example/base/ui/portal"
                         f"#token={link['token']}")
        for subtype, content in LOGOS.items():
            self.write("logo", content)
            report = api.call("POST", "/v1/config/reload")
            self.assertEqual(
                api.call("GET", "/v1/session", key=link["token"])["branding"],
                {"name": "Zoë <Shop>", "color": "#112233",
                 "logo": f"data:image/{subtype};base64,"
                         + base64.b64encode(content).decode()},
                json.dumps(report))


if __name__ == "__main__":
    unittest.main()
