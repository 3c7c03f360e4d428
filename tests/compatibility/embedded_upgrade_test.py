"""A `serve --embedded` folder of a real release works after an upgrade."""
import tempfile
import unittest
from pathlib import Path

from harness import BINARY, environment, serving
from release_binary import run_for_releases, settings, write_config
from traffic import TENANT, TYPES, Receiver, event_of, over_http


class Embedded(unittest.TestCase):
    def test_the_new_binary_opens_a_folder_of_the_release(self):
        receiver = self.enterContext(Receiver())
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        folder.chmod(0o755)
        write_config(self.old, folder / "node.toml", **settings("embedded"))
        arguments = ["serve", "--config", folder / "node.toml",
                     "--embedded", folder / "data"]
        keys = [f"http-{5 * number}" for number in range(10)]
        with serving([self.old, *arguments], environment()) as (api, _):
            api.call("PUT", f"/v1/tenants/{TENANT}", {})
            receiver.subscribe(api, "paused", TYPES[0])
            path = f"/v1/endpoints/{receiver.ids('paused')[0]}"
            api.call("POST", f"{path}/pause", {})
            accepted = {key: api.call("POST", "/v1/events", event_of(key))["id"]
                        for key in keys}
        self.assertTrue((folder / "data/secret.key").exists())
        with serving([BINARY, *arguments], environment()) as (api, _):
            self.assertEqual(over_http(lambda: api, "")(keys[0]),
                             (accepted[keys[0]], True))
            api.call("POST", f"{path}/resume", {})
            receiver.await_all(accepted)
        receiver.check_contents(accepted)
        receiver.check_no_duplicates()
        receiver.check_order()


if __name__ == "__main__":
    run_for_releases(Embedded)
