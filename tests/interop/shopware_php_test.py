"""Shopware's PHP SDK verifies and reads what the profile `shopware` sends."""
import json
import os
import subprocess
from pathlib import Path

from harness import TIMEOUT, migrated_database, node, poll, receiver
from svix_sdk import skip

SOURCE = os.environ.pop("POSTRIDER_SHOPWARE_SDK", "")
SECRET = "the-shop-secret-from-registration"
CHANGES = [{"name": "Grüße / 📮"}]


def run_app(webhook, secret):
    return subprocess.run(
        ["php", Path(__file__).with_name("shopware_app.php"), SOURCE, secret],
        input=json.dumps({"headers": dict(webhook.headers),
                          "body": webhook.body.decode()}),
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
        timeout=TIMEOUT, check=False)


if not SOURCE:
    skip("set POSTRIDER_SHOPWARE_SDK to a checkout of shopware/app-php-sdk")
if not Path("/usr/share/php/Nyholm/Psr7").exists():
    skip("install the Debian package php-nyholm-psr7")
with (migrated_database() as db, node(db) as (api, _),
      receiver({}) as (origin, received)):
    api.call("PUT", "/v1/tenants/shop", {})
    api.call("POST", "/v1/endpoints", {
        "tenant": "shop", "url": origin, "types": ["*"], "profile": "shopware",
        "secret": SECRET})
    api.call("POST", "/v1/events", {
        "tenant": "shop", "type": "product.written", "payload": {
            "data": {"event": "product.written", "payload": CHANGES},
            "source": {"url": "https://shop.example", "shopId": "s1",
                       "appVersion": "1.0.0"}}})
    [sent] = poll(lambda: received)
accepted = run_app(sent, SECRET)
assert accepted.returncode == 0, accepted.stdout
assert json.loads(accepted.stdout) == [
    "product.written", CHANGES, "1.0.0",
    int(sent.headers["webhook-timestamp"])], accepted.stdout
assert "SignatureInvalidException" in run_app(sent, "another").stdout
