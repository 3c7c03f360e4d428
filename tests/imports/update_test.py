"""A row with few columns leaves the rest of an existing endpoint alone."""

import unittest

from import_case import ImportCase

URL = "http://127.0.0.1:8099/a"


class PartialUpdate(ImportCase):
    def setUp(self):
        super().setUp()
        self.api.call("PUT", "/v1/tenants/a", {})
        self.id = self.api.call("POST", "/v1/endpoints", {
            "tenant": "a", "uid": "u", "url": URL.replace("//", "//ann:pw@"),
            "types": ["*"], "signature": "github", "secret": "abc",
            "headers": {"X-Key": "k", "X-A": "1", "X-B": "2"}})["id"]

    def load(self, columns, code=0):
        row = {"tenant": "a", "id": "u", "url": URL, "types": "*"} | columns
        data = ",".join(row) + "\n" + ",".join(row.values())
        return self.run_import("endpoints", "-", "--update", data=data.encode(),
                               code=code)

    def update(self, columns):
        self.assertEqual(self.load(columns), {"updated": 1})
        self.assertEqual(self.load(columns), {"unchanged": 1})
        (endpoint,) = self.endpoints("a")
        return endpoint

    def test_a_header_column_changes_only_its_header(self):
        updated = self.update({"headers.x-b": "", "headers.X-C": "3"})
        self.assertEqual(updated["headers"].keys(), {"X-Key", "X-A", "X-C"})
        self.assertEqual(self.load({"headers.X-Key": "k"}), {"unchanged": 1})
        self.load({f"headers.X-{n}": "1" for n in range(48)}, code=6)
        self.assert_problems(("line 2", "at most 50"))
        self.assertEqual(
            self.update({"headers": "", "headers.X-D": "4"})["headers"],
            {"X-D": "4"})

    def test_its_own_id_names_an_endpoint(self):
        row = {"id": self.id, "rate": "5"}
        endpoint = self.update(row)
        self.assertEqual([endpoint[name] for name in ("id", "uid", "rate")],
                         [self.id, "u", 5])
        self.api.call("PUT", "/v1/tenants/b", {})
        self.assertEqual(self.load(row | {"tenant": "b"}), {"created": 1})
        self.api.call("DELETE", f"/v1/endpoints/{self.id}")
        self.assertEqual(self.load(row), {"created": 1})
        self.assertEqual(self.load(row), {"unchanged": 1})

    def test_a_secret_must_fit_the_stored_signature(self):
        self.assertTrue(self.update({"secret": "abd"})["auth"])
        self.assertEqual(self.secret_of("a", "u"), "abd")
        self.load({"secret": "abe", "signature": "v1"}, code=6)
        self.assert_problems(("line 2", "secret: must be whsec_"))
        self.assertFalse(self.update({"auth": ""}).get("auth"))


if __name__ == "__main__":
    unittest.main()
