"""The functions that name encodings give the stored values, and are inlined."""
import re
import unittest
from pathlib import Path

from harness import migrated_database, sql

SOURCE = Path(__file__).parents[2] / "store/schema/queue/encodings.sql"
ROW = """(select 5000::int8 as id, 7::int2 as small, null::int8 as unset,
                 timestamptz '2000-01-01Z' as at offset 0) as given"""
VALUES = {
    "blocked_due_at(at) - at": "1825000 days",
    "stream_position(unset, id)": "81920000",
    "stream_position(3, id)": "3",
    "immediate_stream(id)": "-5000",
    "scheduled_as(id, small)": "1280007",
    "public_number(1280007 + id, 1)": "5019",
    "public_number(unset, id)": "5000",
    "public_partition(id, small)": "136",
    "public_partition(unset, small)": "7",
    "with_uncounted_attempts(null, small)": "-7",
    "with_uncounted_attempts(-small, 1)": "-8",
    "withdrawn_id(-id)": "5000",
    "erasure_entry(id)": "-5000",
    "has_erasure(array[id])": "false",
    "has_erasure(array[id, -1])": "true",
    "block_of(id)": "1"}


class Encodings(unittest.TestCase):
    def test_each_has_its_value_and_leaves_no_call_in_the_plan(self):
        db = self.enterContext(migrated_database())
        self.assertEqual(
            {call.partition("(")[0] for call in VALUES},
            set(re.findall(r"function postrider\.(\w+)", SOURCE.read_text())))
        for call, expected in VALUES.items():
            query = f"select (postrider.{call})::text from {ROW}"
            self.assertEqual(sql(db, query), [(expected,)], call)
            self.assertNotIn(call.partition("(")[0],
                             str(sql(db, f"explain verbose {query}")))


if __name__ == "__main__":
    unittest.main()
