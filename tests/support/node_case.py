"""One database and node for a class of tests, and a tenant for each test."""
import unittest
import uuid
from typing import Any

from harness import Client, migrated_database, node


class NodeCase(unittest.TestCase):
    """A test must leave the node running, and read only its tenants' rows."""

    settings: tuple[str, ...] = ()
    variables: dict[str, str] = {}
    db: str
    api: Client
    admin: Client

    @classmethod
    def setUpClass(cls) -> None:
        cls.db = cls.enterClassContext(migrated_database())
        cls.api, cls.admin = cls.enterClassContext(
            node(cls.db, *cls.settings, **cls.variables))

    def setUp(self) -> None:
        self.tenant = self.new_tenant()

    def new_tenant(self, **fields: Any) -> str:
        tenant = f"t{uuid.uuid4().hex}"
        self.api.call("PUT", f"/v1/tenants/{tenant}", fields)
        return tenant
