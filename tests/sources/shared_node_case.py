"""Tests of sources that share a node, each with its own tenant and ids."""
import uuid
from contextlib import ExitStack

from harness import poll, sql
from runtime_case import Node, SourceCase, table


class SharedNodeCase(SourceCase):
    """A test must leave `node` running, and read only its tenant's rows."""

    shared = None
    node: Node

    def prepare_nodes(self) -> None:
        if not self.shared:
            own, self.stack = self.stack, self.enterClassContext(ExitStack())
            super().prepare_nodes()
            type(self).shared = self.folder, self.db, self.start("")
            self.stack = own
        self.folder, self.db, self.node = self.shared
        self.tenant = f"t{uuid.uuid4().hex[:16]}"
        self.node.api.call("PUT", f"/v1/tenants/{self.tenant}", {})

    def id_of(self, source: str) -> str:
        return f"{source}_{self.tenant}"

    def load(self, text: str) -> Node:
        """Runs the sources that `text` declares, until the test ends."""
        self.addCleanup(self.stop_sources)
        self.node.reload(table("tenant", id=self.tenant) + text)
        return self.node

    def stop_sources(self) -> None:
        self.node.reload(table("tenant", id=self.tenant))
        self.eventually(lambda: sql(
            self.db, "select count(owner) from postrider.source"), [(0,)])

    def await_log(self, text: str) -> None:
        """Waits for a line about the source shop."""
        poll(lambda: any(self.id_of("shop") in line and text in line
                         for line in self.node.log.read_text().splitlines()))
