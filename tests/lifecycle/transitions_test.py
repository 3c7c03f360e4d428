"""Every cell of the table of delivery states in ARCHITECTURE.md."""
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

from empty_queue_case import own_database
from harness import TIMEOUT, poll_equal, sql
from lifecycle_case import LifecycleCase, in_seconds

SUBJECT = 1  # the number of the event whose delivery a cell is about
EXPIRES_IN = 12
REASONS = {"cancel": "withdrawn", "erase": "payload_erased",
           "expiry": "expired", "disable": "endpoint_disabled",
           "delete": "endpoint_deleted"}


@dataclass
class Cell:
    state: str
    action: str
    result: str
    name: str = ""
    endpoint: str = ""
    event: str = ""
    delivery: str = ""
    before: tuple = ()
    expires: float = 0
    acted: threading.Event = field(default_factory=threading.Event)


def read_table():
    text = (Path(__file__).resolve().parents[2] / "ARCHITECTURE.md").read_text()
    section = text.split("## Delivery life cycle")[1]
    table = next(part for part in section.split("\n\n")
                 if part.startswith("| State | Cancel"))
    head, _, *rows = ([part.strip().replace("`", "")
                       for part in line.strip("|").split("|")]
                      for line in table.splitlines())
    return [Cell(row[0], action.lower(), result) for row in rows
            for action, result in zip(head[1:], row[1:]) if result != "n/a"]


class Transitions(LifecycleCase):
    def respond(self, request):
        cell = self.cells[request.path[1:]]
        if request.number != SUBJECT:
            return 503 if cell.state == "blocked" else 204
        if cell.state.startswith("in flight"):
            cell.acted.wait(TIMEOUT)
            return 503 if "503" in cell.state else 204
        if cell.acted.is_set():
            return 204
        return {"retrying": 503, "failed": 400}.get(cell.state, 204)

    def sent(self, cell, number=SUBJECT):
        return sum(request.path == f"/{cell.name}" and request.number == number
                   for request in self.requests)

    def enter_state(self, cell):
        fields = {"retry": "1h", "timeout_seconds": 60} | {
            "queued": {"rate": 0.01},
            "blocked": {"ordering": "strict", "gap_timeout_seconds": 0},
        }.get(cell.state, {})
        cell.endpoint = self.endpoint(cell.name, **fields)
        if cell.state in ("queued", "blocked"):
            self.publish([0], cell.name)
            self.wait(lambda: self.sent(cell, 0))
        if cell.state == "held":
            self.post(cell.endpoint + "/pause")
        if cell.state == "cancelled":
            self.post(cell.endpoint + "/disable")
        times = {}
        if cell.state == "scheduled":
            times["deliver_at"] = in_seconds(3600)
        if cell.action == "expiry":
            times["expires_at"] = in_seconds(EXPIRES_IN)
            cell.expires = time.time() + EXPIRES_IN
        [cell.event] = self.publish([SUBJECT], cell.name, **times)
        cell.delivery = self.api.only_delivery(cell.event)
        if cell.state == "cancelled":
            self.post(cell.endpoint + "/enable")
        if cell.state.startswith("in flight"):
            self.wait(lambda: self.sent(cell))
        elif cell.state == "blocked":
            [(key,)] = sql(self.db, "select id from postrider.endpoint "
                           "where url = %s", f"{self.origin}/{cell.name}")
            self.wait(lambda: sql(
                self.db, "select from postrider.delivery "
                "where endpoint = %s and blocked_at is not null", key))
        else:
            self.wait_state(cell.delivery, cell.state)
        cell.before = self.observe(cell)

    def observe(self, cell):
        row = self.get(cell.delivery)
        return row["state"], row.get("reason"), row["attempts"], self.sent(cell)

    def act(self, cell):
        if cell.action == "expiry":
            # Long enough for the owner to find it, if it may end it.
            time.sleep(max(0, cell.expires + 1.5 - time.time()))
        else:
            method, path = {
                "cancel": ("POST", cell.delivery + "/cancel"),
                "retry": ("POST", cell.delivery + "/retry"),
                "erase": ("DELETE", f"/v1/events/{cell.event}/payload"),
                "delete": ("DELETE", cell.endpoint),
            }.get(cell.action, ("POST", f"{cell.endpoint}/{cell.action}"))
            if cell.result == "sent":
                cell.acted.set()
            status = self.api.request(
                method, path, {} if method == "POST" else None).status
            self.assertEqual(status if status >= 300 else None,
                             409 if cell.result == "409" else None, cell)

    def expected(self, cell):
        if cell.result in ("", "409"):
            if not cell.state.startswith("in flight"):
                return cell.before
            state = "retrying" if "503" in cell.state else "succeeded"
            return state, None, 1, 1
        requests = cell.before[3] + (cell.result == "sent")
        if cell.result in ("failed", "cancelled"):
            return cell.result, REASONS[cell.action], requests, requests
        state = "succeeded" if cell.result == "sent" else cell.result
        return state, None, requests, requests

    @own_database
    def test_each_cell(self):
        cells = read_table()
        self.assertGreater(len(cells), 70)
        for number, cell in enumerate(cells):
            cell.name = f"cell{number}"
        self.cells = {cell.name: cell for cell in cells}
        self.addCleanup(lambda: [cell.acted.set() for cell in cells])
        # Requests in flight come last, so that they wait for little else.
        cells.sort(key=lambda cell: cell.state.startswith("in flight"))
        with ThreadPoolExecutor(4) as pool:
            list(pool.map(self.enter_state, cells))
            list(pool.map(self.act, sorted(
                cells, key=lambda cell: cell.action == "expiry")))
        for cell in cells:
            cell.acted.set()
        for cell in cells:
            poll_equal(lambda: (cell, self.observe(cell)),
                       (cell, self.expected(cell)))
        time.sleep(1)  # and nothing else happens
        for cell in cells:
            with self.subTest(state=cell.state, action=cell.action):
                self.assertEqual(self.observe(cell), self.expected(cell))


if __name__ == "__main__":
    unittest.main()
