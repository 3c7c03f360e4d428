"""A rotation's response says what each signature scheme really does."""
import json
import subprocess
import unittest
import urllib.request

from harness import API_KEY, BINARY, environment
from node_case import NodeCase

AT_ONCE, DELAYED = "no_grace_period", "new_secret_delayed"
# The active secrets after one rotation, and the warnings.
SCHEMES = {
    "v1": (2, []), "v1a": (2, []), "svix": (2, []), "stripe": (2, []),
    "header=X-Sig stamp=s": (2, []),
    "github": (1, [AT_ONCE]), "shopify": (1, [AT_ONCE]),
    "slack": (1, [AT_ONCE]), "shop": (1, [AT_ONCE]),
    "header=X-Sig": (1, [AT_ONCE]), "v1a github": (1, [AT_ONCE]),
    "v1 github": (2, [AT_ONCE]), "stripe shop": (2, [AT_ONCE]),
    "github rotation=oldest": (2, [DELAYED]),
    "shop github rotation=oldest": (2, [AT_ONCE, DELAYED]),
}


def codes(response):
    return [one["code"] for one in response.get("warnings", [])]


class RotationWarnings(NodeCase):
    def endpoint(self, signature):
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "url": "http://127.0.0.1:8099/",
            "types": ["*"], "signature": signature})["id"]

    def rotate(self, endpoint, **body):
        return self.api.call(
            "POST", f"/v1/endpoints/{endpoint}/secret/rotate", body)

    def secrets(self, endpoint):
        listed = self.api.call("GET", f"/v1/endpoints/{endpoint}/secret")
        return [one["secret"] for one in listed["secrets"]]

    def test_each_scheme(self):
        for signature, (active, warnings) in SCHEMES.items():
            with self.subTest(signature):
                endpoint = self.endpoint(signature)
                before = self.secrets(endpoint)
                preview = self.rotate(endpoint, dry_run=True)
                self.assertNotIn("secret", preview)
                self.assertEqual(self.secrets(endpoint), before)
                rotated = self.rotate(endpoint)
                for response in preview, rotated:
                    self.assertEqual(codes(response), warnings)
                    self.assertEqual(len(response["secrets"]), active)
                self.assertEqual(self.secrets(endpoint),
                                 [rotated["secret"], *before][:active])
                self.assertEqual(
                    codes(self.rotate(endpoint, grace_seconds=0)), [])

    def test_a_key_pair_keeps_its_grace_period(self):
        rotated = self.rotate(self.endpoint("v1a github"), scheme="v1a")
        self.assertEqual((len(rotated["secrets"]), codes(rotated)), (2, []))

    def test_secrets_that_sign_nothing_do_not_block_a_rotation(self):
        endpoint = self.endpoint("github")
        made = [self.rotate(endpoint)["secret"] for _ in range(6)]
        self.api.call("PATCH", f"/v1/endpoints/{endpoint}",
                      {"signature": "github rotation=oldest"})
        self.assertEqual(self.secrets(endpoint), made[:0:-1])

    def test_the_svix_route(self):
        endpoint = self.endpoint("v1 svix github")
        request = urllib.request.Request(
            f"http://127.0.0.1:{self.api.port}/api/v1/app/{self.tenant}"
            f"/endpoint/{endpoint}/secret/rotate", b"{}", {
                "Authorization": f"Bearer {API_KEY.read_text().strip()}",
                "Content-Type": "application/json",
                "User-Agent": "svix-libs/2.0.0/python"})
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(request, timeout=20) as response:
            self.assertEqual(codes(json.load(response)), [AT_ONCE])

    def test_the_command(self):
        endpoint = self.endpoint("github")
        before = self.secrets(endpoint)
        for flags in ["--dry-run"], []:
            self.assertEqual(self.secrets(endpoint), before)
            done = subprocess.run(
                [BINARY, "endpoints", "rotate-secret", endpoint, *flags,
                 "--token-file", API_KEY,
                 "--url", f"http://127.0.0.1:{self.api.port}"],
                env=environment(), capture_output=True, text=True, timeout=60,
                check=True)
            self.assertIn("X-Hub-Signature-256 carries only one", done.stderr)
            self.assertNotIn("before the previous", done.stderr)


if __name__ == "__main__":
    unittest.main()
