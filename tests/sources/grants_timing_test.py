"""Short-lived keys from STS are renewed before they expire."""
import time
import unittest

from grant_case import ROLE, GrantCase


class Renewal(GrantCase):
    def test_web_identity_is_renewed_before_expiry_on_two_nodes(self):
        self.life = 5
        self.start(self.web_grant(), "b")
        self.start(self.web_grant())
        for _ in range(2):
            self.sqs_endpoint()
        self.publish_until(lambda: self.sqs_calls)
        self.file.write_text("a.b+c=")
        self.publish_until(lambda: time.time() > self.expiry["KEY1"] + 1)
        first, last = self.sts_calls[0], self.sts_calls[-1]
        self.assertEqual(first, {
            "Action": "AssumeRoleWithWebIdentity", "Version": "2011-06-15",
            "RoleArn": ROLE, "RoleSessionName": "postrider", "key": None,
            "WebIdentityToken": "first"})
        self.assertEqual(last["WebIdentityToken"], "a.b+c=")
        self.assertLess(len(self.sts_calls), len(self.sqs_calls) / 2)
        for key, token in self.sqs_calls:
            self.assertEqual(token, f"token-{key}")


if __name__ == "__main__":
    unittest.main()
