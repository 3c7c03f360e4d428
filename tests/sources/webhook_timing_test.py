"""How soon a change to a webhook source applies on another node."""
import time
import unittest

from harness import poll
from webhook_case import SECRET, WebhookCase


class Timing(WebhookCase):
    def test_rotation_and_deletion_reach_every_node(self):
        self.node = self.start("")
        other = self.start("", name="b")

        def statuses():
            return [self.status_with("gh", secret, other)
                    for secret in (SECRET, "second", "third")]

        self.assertEqual(statuses(), [404] * 3)
        self.put("gh")
        self.assertTrue(poll(lambda: statuses() == [200, 401, 401]))
        self.assertTrue(poll(lambda: self.rejections("gh")))
        self.assertIn("previous_secret_expires_at",
                      self.put("gh", secret="second"))
        self.assertTrue(poll(lambda: statuses() == [200, 200, 401]))
        self.put("gh", secret="second", type_prefix="kept")
        self.assertEqual(self.status_with("gh"), 200)
        self.put("gh", secret=None, grace_seconds=0)
        self.assertEqual(self.status_with("gh"), 401)
        self.put("gh", secret="third", grace_seconds=3)
        self.assertEqual(self.status_with("gh", "second"), 200)
        self.assertTrue(poll(lambda: statuses() == [401, 401, 200]))
        self.node.api.call("DELETE", "/v1/sources/gh")
        time.sleep(2)
        self.assertEqual(self.status_with("gh", "third", other), 404)


if __name__ == "__main__":
    unittest.main()
