"""Each provider's own Python package signs what a source gets."""
import base64
import hmac
import importlib.util
import json
import sys
import time
import types
import unittest
from datetime import datetime, timezone
from urllib.parse import urlencode

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from harness import sql
from svix_sdk import ROOT, use_pypi_environment

sys.path.append(str(ROOT / "tests/sources"))
from webhook_case import SECRET, WebhookCase, hex_mac, post  # noqa: E402

PACKAGES = use_pypi_environment()
FORM = {"Content-Type": "application/x-www-form-urlencoded"}
ADYEN_KEY = "44782DEF547AAA06C910C43932B1EB0C71FC68D9D0C057550C48EC2ACF6BA056"


def sdk(path):
    """One module, without its package's dependencies."""
    spec = importlib.util.spec_from_file_location("sdk", PACKAGES / path)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def base64_mac(text, key=SECRET):
    return base64.b64encode(hmac.digest(key.encode(), text.encode(), "sha256"))


class Providers(WebhookCase):
    def send(self, name, body, headers, method="POST"):
        return post(self.node.api.port, f"/in/{name}", body.encode(), headers,
                    method)

    def expect(self, name, body, headers, type, repeat=None):
        """It is refused if altered, published once, and stored unchanged."""
        altered = body.replace("1", "2")
        self.assertEqual(self.send(name, altered, headers).status, 401)
        before = self.stored()
        for request in (body, headers), repeat or (body, headers):
            response = self.send(name, *request)
            self.assertEqual(response.status, 200, response.body)
        self.assertEqual(self.stored(), before + [(type, body)])
        return response

    def stored(self):
        return sql(self.db, """
            select type, convert_from(payload, 'UTF8') from postrider.event
            where tenant = 'acme' order by first_delivery""")

    def refusal(self, **keys):
        response = self.node.api.request("PUT", "/v1/sources/x", {
            "tenant": "acme", "secret": SECRET} | keys)
        self.assertEqual(response.status, 422)
        return response.body.decode()

    def test_providers(self):
        self.node = self.start(self.endpoint("*"))
        self.base = f"http://127.0.0.1:{self.node.api.port}/in/"
        for name in dir(self):
            if name.startswith("check_"):
                with self.subTest(name):
                    getattr(self, name)()

    def check_square(self):
        url = "https://h.example/square?a=b"
        self.put("square", "square", public_url=url.partition("?")[0])
        body = '{"event_id":"e1","type":"payment.updated","note":"é"}'
        signature = base64_mac(url + body).decode()
        self.assertTrue(sdk("square/utils/webhooks_helper.py").verify_signature(
            request_body=body, signature_header=signature, signature_key=SECRET,
            notification_url=url))
        self.expect("square?a=b", body,
                    {"x-square-hmacsha256-signature": signature},
                    "payment.updated")

    def check_adyen(self):
        adyen = sdk("Adyen/util.py")
        self.put("adyen", "adyen", secret=ADYEN_KEY)
        self.assertIn("hexadecimal", self.refusal(provider="adyen"))

        def item(**fields):
            made = {"pspReference": "71", "merchantAccountCode": "Shop",
                    "merchantReference": "a:b\\é", "eventCode": "AUTHORISATION",
                    "amount": {"value": 1130, "currency": "EUR"},
                    "success": "true"} | fields
            mac = adyen.generate_notification_sig(dict(made), ADYEN_KEY)
            return made | {"additionalData": {"hmacSignature": mac.decode()}}

        def notification(*items):
            return json.dumps({"live": "false", "notificationItems": [
                {"NotificationRequestItem": one} for one in items]})

        response = self.expect(
            "adyen", notification(item()), {}, "AUTHORISATION",
            repeat=(notification(item(eventDate="later")), {}))
        self.assertEqual(response.body, b"[accepted]")
        self.expect("adyen", notification(item(success="false")), {},
                    "AUTHORISATION")
        flat = item(eventCode="REFUND", originalReference="5")
        flat |= flat.pop("amount")
        flat["additionalData.hmacSignature"] = flat.pop(
            "additionalData")["hmacSignature"]
        self.expect("adyen", urlencode(flat), FORM, "REFUND")
        for forged, headers in (
                (notification(), {}),
                (notification(item(), item() | {"success": "false"}), {}),
                (notification(item()).replace(
                    '"true"', '"true", "success": "false"'), {}),
                (urlencode(flat) + "&value=9", FORM)):
            self.assertEqual(self.send("adyen", forged, headers).status, 401)
        body = '{"type":"balancePlatform.transfer.updated","data":{"id":"1"}}'
        self.expect("adyen", body, {"HmacSignature": adyen.generate_payload_sig(
            body.encode(), ADYEN_KEY)}, "balancePlatform.transfer.updated")

    def check_sendgrid(self):
        """tests/clients has the check by SendGrid's package, which is npm's."""
        key = ec.generate_private_key(ec.SECP256R1())
        self.put("sendgrid", "sendgrid", secret=key.public_key().public_bytes(
            serialization.Encoding.PEM,
            serialization.PublicFormat.SubjectPublicKeyInfo).decode())
        self.assertIn("ECDSA public key", self.refusal(provider="sendgrid"))
        body = '[{"event":"open","sg_event_id":"1"},{"event":"bounce"}]\r\n'

        def signed(sent):
            prefix = "X-Twilio-Email-Event-Webhook-"
            return {prefix + "Timestamp": sent,
                    prefix + "Signature": base64.b64encode(key.sign(
                        (sent + body).encode(), ec.ECDSA(hashes.SHA256())))}
        self.expect("sendgrid", body, signed("1600112502"), "batch",
                    repeat=(body, signed("1600112999")))

    def check_hubspot(self):
        sys.modules["hubspot"] = types.ModuleType("hubspot")
        sys.modules["hubspot.exceptions"] = sdk("hubspot/exceptions.py")
        signature = sdk("hubspot/utils/signature.py").Signature
        self.put("hubspot", "hubspot")

        def signed(body, age=0):
            sent = str(int((time.time() - age) * 1000))
            return body, {
                "X-HubSpot-Request-Timestamp": sent,
                "X-HubSpot-Signature": signature.get_signature(
                    SECRET, body, "v1"),
                "X-HubSpot-Signature-v3": signature.get_signature(
                    SECRET, body, "v3", self.base + "hubspot?to=a@b%20c",
                    "POST", sent)}

        def events(attempt):
            return json.dumps([{"eventId": 1, "attemptNumber": attempt,
                                "subscriptionType": "contact.creation"}])
        target = "hubspot?to=a%40b%20c"
        self.expect(target, *signed(events(0)), "batch", signed(events(3)))
        self.assertEqual(self.send(target, *signed("[]", 400)).status, 401)
        self.assertEqual(self.rejections("hubspot")["stale_timestamp"], 1)

    def check_meta(self):
        self.assertIn("verify_token", self.refusal(provider="meta"))
        shown = self.put("meta", "meta", verify_token="our token")
        self.assertNotIn("our token", json.dumps(shown))
        self.node.api.call("PUT", "/v1/sources/meta", shown)
        for token, expected in (("our token", 200), ("other", 403), ("", 403),
                                (shown["verify_token"], 403)):
            response = self.send("meta?" + urlencode({
                "hub.mode": "subscribe", "hub.verify_token": token,
                "hub.challenge": "1158201444"}), "", {}, "GET")
            self.assertEqual(response.status, expected)
            self.assertEqual(response.body == b"1158201444", expected == 200)
        self.put("other", "github")
        for target in "meta", "other?hub.mode=subscribe":
            self.assertEqual(self.send(target, "", {}, "GET").status, 405)
        body = '{"object":"whatsapp_business_account","entry":[{"id":"1"}]}'
        self.expect("meta", body,
                    {"X-Hub-Signature-256": "sha256=" + hex_mac(body.encode())},
                    "whatsapp_business_account")

    def check_twilio(self):
        twilio = sdk("twilio/request_validator.py").RequestValidator(SECRET)
        self.put("twilio", "twilio")
        former = self.node.api.call("POST", "/v1/endpoints", {
            "tenant": "acme", "types": ["READ"], "url": self.origin})
        fields = {"EventType": "READ", "MessageStatus": "read", "Sid": "SM1"}
        self.expect("twilio", urlencode(fields), FORM | {
            "I-Twilio-Idempotency-Token": "t",
            "X-Twilio-Webhooks-Signature-Settings":
                "key=k,algorithm=HMAC_SHA256",
            "X-Twilio-Signature": twilio.compute_signature(
                self.base + "twilio", fields, "HMAC_SHA256")}, "message.read")
        self.eventually(lambda: len(self.node.api.call(
            "GET", f"/v1/deliveries?endpoint={former['id']}")["data"]), 1)
        query = "CallStatus=ringing&From=%2B1"
        headers = {"X-Twilio-Signature": twilio.compute_signature(
            f"{self.base}twilio?{query}", {})}
        self.assertEqual(
            [self.send(f"twilio?{query}{more}", "", headers, "GET").status
             for more in ("2", "")], [401, 200])
        self.assertEqual(self.stored()[-1], ("call.ringing", query))

    def check_shopify(self):
        self.put("shopify", "shopify")
        body = '{"id":1}'
        self.expect("shopify", body, {
            "shopify-hmac-sha256": base64_mac(body), "shopify-topic": "Product",
            "shopify-action": "update", "shopify-webhook-id": "w"},
            "product.update")

    def check_standard_webhooks(self):
        from standardwebhooks import Webhook
        secret, body = "whsec_" + "abcd" * 8, '{"type":"a","n":1}'
        self.put("standard", "standard", secret=secret)
        now = datetime.now(timezone.utc)
        for id, key in ("decoded", secret), ("text", secret.encode()):
            self.expect("standard", body, {
                "webhook-id": id, "webhook-timestamp": int(now.timestamp()),
                "webhook-signature": Webhook(key).sign(id, now, body)}, "a")
        before = self.stored()
        response = self.send("standard", "", {"webhook-challenge": "c"})
        Webhook(secret).verify_endpoint_verification_response(
            "c", response.headers["webhook-challenge-response"])
        self.assertEqual(self.stored(), before)

    def test_new_providers_wait_for_older_nodes(self):
        self.node = self.start("")
        sql(self.db, """insert into postrider.node (id, name, migrations)
                        values (gen_random_uuid(), 'old', 80)""")
        self.assertEqual(self.node.api.request("PUT", "/v1/sources/x", {
            "tenant": "acme", "provider": "square", "secret": SECRET}).status,
            409)


if __name__ == "__main__":
    unittest.main()
