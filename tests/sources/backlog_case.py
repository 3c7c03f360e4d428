"""What the tests of a backlog in an outbox table have in common."""
from runtime_case import SourceCase

# Marking row 1500 waits for the advisory lock 1.
SLOW_MARK = """
create function wait() returns trigger language plpgsql as $$
begin perform pg_advisory_xact_lock(1); return new; end $$;
create trigger wait before update on outbox for each row
  when (old.id = '1500') execute function wait()"""


class BacklogCase(SourceCase):
    def relay(self, *settings, name="a", **keys):
        # Deliveries show the order of publishing; they need not be sent.
        return self.start(self.endpoint("*") + self.source(**keys),
                          "node.role=api", *settings, name=name)

    def expect_each_row_once(self, node, ids):
        self.eventually(self.pending, [])
        self.assertEqual(self.events(), ids)
        self.assertEqual(node.metric(
            "rows_total", 'source="shop",result="duplicate"'), 0)
