"""Tests that share nodes, and each start with an empty delivery queue."""
from collections.abc import Callable
from typing import Any, TypeVar

from harness import Client, migrated_database, node, poll_equal, sql
from node_case import NodeCase

Test = TypeVar("Test")
# `enterContext` or `enterClassContext`.
Enter = Callable[[Any], Any]


def own_database(test: Test) -> Test:
    """Gives a test a new database and nodes, which it may change or stop."""
    setattr(test, "has_own_database", True)
    return test


class EmptyQueueCase(NodeCase):
    """All open deliveries are the test's own; events and attempts are not."""

    shared: tuple[str, Client, Client] | None

    @classmethod
    def setUpClass(cls) -> None:
        cls.shared = None  # until a test needs them

    def start_nodes(self, enter: Enter) -> None:
        """Sets `api` and `admin`."""
        self.api, self.admin = enter(node(self.db, *self.settings))

    def launch(self, enter: Enter) -> tuple[str, Client, Client]:
        self.db = enter(migrated_database())
        self.start_nodes(enter)
        return self.db, self.api, self.admin

    def setUp(self) -> None:
        self.tenants: list[str] = []
        if hasattr(getattr(self, self._testMethodName), "has_own_database"):
            self.launch(self.enterContext)
        else:
            shared = self.shared or self.launch(self.enterClassContext)
            self.db, self.api, self.admin = type(self).shared = shared
            self.addCleanup(self.delete_tenants)
        super().setUp()

    def new_tenant(self, **fields: Any) -> str:
        self.tenants.append(super().new_tenant(**fields))
        return self.tenants[-1]

    def delete_tenants(self) -> None:
        for tenant in self.tenants:
            self.api.call("DELETE", f"/v1/tenants/{tenant}?endpoints=delete")
        poll_equal(self.count, 0)

    def count(self, condition: str = "true") -> int:
        """Of the open deliveries."""
        return int(sql(self.db, "select count(*) from postrider.delivery "
                                f"where {condition}")[0][0])
