"""Runs docs/generated-clients.md, and further calls with each client."""
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import migrated_database, node, receiver
from svix_sdk import ROOT, TOOLS, skip

GENERATOR = TOOLS / "generator/bin"
COMPILER = ROOT / "tests/clients/node_modules/.bin"
TYPESCRIPT = """
const changed = await api.PATCH("/v1/endpoints/{id}", {
  params: { path: { id: data.id } }, body: { filter: { type: ["b"] } } });
const listed = await api.GET("/v1/endpoints", {
  params: { query: { ids: [data.id, process.env.OTHER!] } } });
const bad = await api.POST("/v1/events", { body: { type: "a b", payload: 1 } });
await api.POST("/v1/events", { body: { type: "a", payload: [1] } });
const found = await api.GET("/v1/deliveries", {
  params: { query: { include: ["event", "attempts"] } } });
// @ts-expect-error: error codes are typed
if (bad.error?.code === "no_such_code") throw bad;
console.log(changed.response.status, listed.data?.data.length, bad.error?.code,
            found.data?.data[0]?.event_details?.type);
"""
PYTHON = """
from postrider_client.api.deliveries import list_deliveries
from postrider_client.api.endpoints import change_endpoint, list_endpoints
from postrider_client.api.events import get_event_payload, publish_event
changed = change_endpoint.sync_detailed(
    result.id, client=api, body=models.EndpointChange(description="Shop"))
listed = list_endpoints.sync(client=api, ids=[result.id, os.environ["OTHER"]])
bad, good = (publish_event.sync(client=api, body=models.NewEvent(
    type_=name, payload=[1])) for name in ("a b", "a"))
assert get_event_payload.sync(good.id, client=api).payload.read() == b"[1]"
found = list_deliveries.sync(
    client=api, include=list(models.ListDeliveriesIncludeItem))
print(int(changed.status_code), len(listed.data), bad.code.value,
      found.data[0].event_details.type_)
"""


class GeneratedClients(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        origin, _ = self.enterContext(receiver({}))
        api, _ = self.enterContext(node(self.enterContext(migrated_database())))
        api.call("PUT", "/v1/tenants/acme", {})
        self.variables = os.environ | {
            "PATH": f"{GENERATOR}:{COMPILER}:{os.environ['PATH']}",
            "npm_config_offline": "true",
            "POSTRIDER_URL": f"http://127.0.0.1:{api.port}",
            "POSTRIDER_TOKEN": api.call("POST", "/v1/api-keys", {
                "name": "shop", "tenant": "acme",
                "scopes": ["ingest", "read", "manage"]})["key"],
            "OTHER": api.call("POST", "/v1/endpoints", {
                "tenant": "acme", "url": origin, "types": ["a"]})["id"]}
        page = (ROOT / "docs/generated-clients.md").read_text()
        self.blocks = re.findall(r"(?s)```\w+\n(.*?)```",
                                 page.replace("https://shop.example", origin))

    def shell(self, command):
        done = subprocess.run(
            command, shell=True, cwd=self.folder, env=self.variables, text=True,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=240)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def check(self, generate, run):
        self.assertNotIn("WARNING", self.shell(generate))
        self.assertRegex(self.shell(run),
                         r"^ep_\w+\n200 2 validation_failed a\n$")

    def test_typescript(self):
        (self.folder / "node_modules").symlink_to(
            ROOT / "tests/clients/node_modules")
        (self.folder / "main.mts").write_text(self.blocks[1] + TYPESCRIPT)
        self.check(self.blocks[0], "tsc --strict --module nodenext --types node"
                   " --skipLibCheck main.mts && node main.mjs")

    def test_python(self):
        (self.folder / "main.py").write_text(self.blocks[3] + PYTHON)
        self.check(self.blocks[2], "python main.py")


if __name__ == "__main__":
    if not GENERATOR.exists():
        skip("needs openapi-python-client, which tests/run --interop installs")
    unittest.main()
