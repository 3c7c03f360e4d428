"""docs/switching-shopware.md, with an app on Shopware's SDK."""
import json
import subprocess
import unittest
import uuid
from pathlib import Path

from guide import GuideCase, first_arrivals
from mariadb import MariaDB
from shop import SECRET, Shop, payload_of

EVENTS = ["checkout.order.placed", "product.written"]


class Shopware(GuideCase):
    page = "switching-shopware.md"

    def setUp(self):
        super().setUp()
        mysql = self.enterContext(MariaDB())
        self.start_node()
        (self.folder / "requests").touch()
        (self.folder / ".my.cnf").write_text(
            f"[client]\nuser=root\nsocket={mysql.socket}\n")
        self.variables |= {
            "HOME": str(self.folder), "APP_SECRET": SECRET,
            "APP": str(Path(__file__).resolve().with_name("shopware_app.mjs")),
            "DATABASE_URL": mysql.url_of("shopware")}
        app = self.spawn('node "$APP"', stdout=subprocess.PIPE)
        port = int(app.stdout.readline())
        self.shop = Shop(mysql, f"http://127.0.0.1:{port}")
        for event in EVENTS:
            self.shop.subscribe(event)
        self.traffic = []

    def dispatch(self, event=EVENTS[0], status=None):
        key = uuid.uuid4().hex
        if status:
            (self.folder / f"status-{key}").write_text(str(status))
        self.shop.dispatch(event, key)
        return key

    def sell(self):
        self.traffic.append(self.dispatch(EVENTS[len(self.traffic) % 2]))

    def requests(self):
        lines = (self.folder / "requests").read_bytes().split(b"\n")[:-1]
        return list(map(json.loads, lines))

    def accepted(self):
        return [one["payload"]["source"]["eventId"] for one in self.requests()
                if one["status"] == 204]

    def monitor(self):
        return {status: count for status, count, *_
                in self.shop.sql(self.block("Monitor", "sql"))}

    def check_requests(self):
        for request in self.requests():
            headers, payload = request["headers"], request["payload"]
            key = headers["x-shopware-event-id"]
            sequence, event = self.shop.queued[key]
            self.assertIsInstance(payload.pop("timestamp"), int)
            self.assertEqual(payload["source"].pop("sequence"), sequence)
            self.assertEqual(payload, payload_of(key, event))
            self.assertEqual(
                [request["url"], headers["x-shopware-sequence"],
                 headers["sw-version"], headers["sw-user-language"]],
                [f"/{event}", str(sequence), "6.7.0.0", "de-DE"])

    def check_publishing_without_the_outbox(self):
        self.follow("Import the webhooks")
        self.follow("Publishing without the outbox")
        key = uuid.uuid4().hex
        self.api.call("POST", "/v1/events", {
            "tenant": "shop", "type": EVENTS[0], "id": key,
            "endpoint_ids": [self.shop.webhooks[EVENTS[0]]],
            "payload": payload_of(key, EVENTS[0])})
        self.until(lambda: key in self.accepted())
        sequence = self.requests()[-1]["payload"]["source"]["sequence"]
        self.assertGreater(sequence, max(self.shop.queued.values())[0])
        self.follow("Publishing without the outbox", 1)
        self.assertGreater(self.shop.queued[self.dispatch()][0], sequence)

    def test_there_and_back(self):
        shop = self.shop
        old_retry = self.dispatch()
        shop.sql("update webhook_delivery set next_retry_at = now() + interval "
                 "4 hour, delivery_status = 'pending_retry'")
        stop_selling = self.repeat(self.sell)
        stop_consuming = self.repeat(shop.consume)
        self.follow("Import the webhooks")
        self.until_more(self.accepted)

        stop_consuming()
        shop.subscribe("customer.written")
        not_imported = self.dispatch("customer.written")
        rejected = self.dispatch(status=400)
        worker = self.spawn(self.block("Switch"))
        self.until(lambda: shop.logged(old_retry) == ("success", 204))
        self.until(lambda: shop.logged(rejected) == ("failed", 400))
        self.assertEqual(shop.logged(not_imported), ("queued", None))

        worker.kill()
        self.follow("Import the webhooks")
        worker = self.spawn(self.block("Switch"))
        self.until(lambda: shop.logged(not_imported) == ("success", 204))
        retrying = self.dispatch(status=503)
        self.until(lambda: shop.logged(retrying) == ("pending_retry", 503))
        self.assertEqual(self.monitor()["pending_retry"], 1)
        self.until_more(self.accepted)
        accepted = self.accepted()
        self.assertEqual(accepted, first_arrivals(accepted))
        sold = [key for key in accepted if key in self.traffic]
        self.assertEqual(sold, self.traffic[:len(sold)])

        worker.terminate()
        worker.wait()
        self.follow("Go back")
        (self.folder / f"status-{retrying}").unlink()
        self.assertEqual(shop.logged(retrying), ("pending_retry", 503))
        shop.sql("update webhook_delivery set next_retry_at = null")
        stop_consuming = self.repeat(shop.consume)
        self.until_more(self.accepted)
        stop_selling()
        self.until(lambda: not self.monitor())
        stop_consuming()

        accepted = first_arrivals(self.accepted())
        self.assertCountEqual(accepted, shop.queued.keys() - {rejected})
        for keys in self.traffic[0::2], self.traffic[1::2]:
            self.assertEqual([key for key in accepted if key in keys], keys)
        self.check_requests()
        self.check_publishing_without_the_outbox()


if __name__ == "__main__":
    unittest.main()
