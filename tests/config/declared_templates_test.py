"""Request templates in a config file."""
import unittest

from declared import TENANT, DeclaredTest


class DeclaredTemplates(DeclaredTest):
    def with_key(self, key, *more):
        return TENANT + self.endpoint(
            "a", 'method = "PUT"', 'template.body.log_file = "${payload.a}"',
            f'template.headers.X-Api-Key = "{key}"', *more)

    def test_a_changed_credential_is_applied_but_not_printed(self):
        self.assertNotIn("key-one", self.apply(self.with_key("key-one")))
        self.assertNotIn("template",
                         self.apply(self.with_key("key-one", "rate = 5")))
        printed = self.apply(self.with_key("key-two", "rate = 5"))
        self.assertIn("template", printed)
        self.assertNotIn("key-", printed)
        self.assertEqual(
            self.sql("select method, template::json from postrider.endpoint"),
            [("PUT", {"headers": {"X-Api-Key": "********"},
                      "body": {"log_file": "${payload.a}"}})])
        self.apply(TENANT + self.endpoint("a"))
        self.assertEqual(self.sql("select kind from postrider.endpoint_secret"),
                         [("v1",)])


if __name__ == "__main__":
    unittest.main()
