"""A circuit that a real release opened closes by itself after an upgrade."""
import tempfile
import unittest
from pathlib import Path

from harness import (BINARY, MASTER_KEY, database, environment, poll, postrider,
                     serving)
from release_binary import run, run_for_releases, settings, write_config
from traffic import TENANT, TYPES, Receiver, event_of


class OpenCircuit(unittest.TestCase):
    def test_a_probe_releases_the_held_deliveries(self):
        db = self.enterContext(database())
        receiver = self.enterContext(Receiver())
        receiver.behaviour = {"failing": lambda _: 503}
        config = Path(self.enterContext(tempfile.TemporaryDirectory()), "toml")
        write_config(self.old, config, **settings("node"),
                     storage={"url": db, "secret_key_file": str(MASTER_KEY)})
        run(self.old, "migrate", "up", "--config", config)
        with serving([self.old, "serve", "-c", config],
                     environment()) as (api, _):
            api.call("PUT", f"/v1/tenants/{TENANT}", {})
            receiver.subscribe(api, "failing", TYPES[0])
            keys = [f"http-{len(TYPES) * number}" for number in range(20)]
            accepted = {key: api.call("POST", "/v1/events", event_of(key))["id"]
                        for key in keys}
            poll(lambda: api.call("GET", "/v1/deliveries?state=held")["data"])
        postrider("migrate", "up", db=db)
        receiver.behaviour = {}
        with serving([BINARY, "serve", "-c", config], environment()):
            receiver.await_all(accepted)
        receiver.check_contents(accepted)
        receiver.check_no_duplicates()
        receiver.check_order()


if __name__ == "__main__":
    run_for_releases(OpenCircuit)
