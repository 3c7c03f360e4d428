"""Postrider with its default settings."""
import base64
import os
import time
from contextlib import suppress

from ..processes import Failure
from ..services import POSTGRES_URL, sql
from ..workload import EVENT_TYPE, KEY, secret_of
from .base import System


class Postrider(System):
    servers = {8080: ["serve"]}
    settings = {
        "POSTRIDER_STORAGE__URL": POSTGRES_URL,
        "POSTRIDER_STORAGE__SECRET_KEY_FILE": "master.key",
        "POSTRIDER_API__KEY": System.token,
        "POSTRIDER_GUARD__ALLOW": "127.0.0.1/32",
        "POSTRIDER_HTTP__CA_FILE": "ca.pem",
    }

    def install(self) -> None:
        key = self.processes.folder / "master.key"
        key.touch(0o600)
        key.write_bytes(base64.b64encode(os.urandom(32)))
        self.run("migrate", "up")

    def prepare(self) -> None:
        # The API listens before it has connected to the database.
        for _ in range(600):
            with suppress(Failure):
                self.call("GET", "/v1/endpoints")
                return
            time.sleep(0.1)

    def add_tenant(self, tenant: int, payload: object) -> bytes:
        self.call("PUT", f"/v1/tenants/t{tenant}", {})
        self.call("POST", "/v1/endpoints", {
            "tenant": f"t{tenant}", "url": self.profile.url_of(tenant),
            "types": [EVENT_TYPE], "secret": secret_of(tenant),
            # An ordered endpoint carries 20 events/s to this receiver,
            # far less than the busiest tenant gets. The peers keep no order.
            "ordering": "none" if self.profile.zipf else "fifo"})
        return self.request("/v1/events", {
            "tenant": f"t{tenant}", "type": EVENT_TYPE, "id": KEY,
            "payload": payload})

    def publish_by_sql(self, number: int) -> float:
        return float(sql(self.processes, f"""
            select extract(epoch from clock_timestamp())
            from postrider.publish('t{self.profile.tenant_of(number)}',
              '{EVENT_TYPE}', '{{"id":"seq-{number:09}"}}')"""))

    def unfinished(self) -> int:
        count, cursor = 0, ""
        while True:
            page = self.call("GET", f"/v1/deliveries?limit=250{cursor}")
            count += sum(row["state"] != "succeeded" for row in page["data"])
            if not page["has_more"]:
                return count
            cursor = f"&cursor={page['next_cursor']}"


class Baseline(Postrider):
    """Another build, such as the latest release."""
