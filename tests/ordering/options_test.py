"""Commit order, stream sequence numbers and the sources of an ordering key."""
import json
import unittest
from contextlib import closing

import psycopg2
from harness import sql
from ordering_case import OrderingCase


class Options(OrderingCase):
    def transaction(self):
        return self.enterContext(closing(psycopg2.connect(self.db)))

    def sequences(self):
        return [(r.number, int(r.sequence)) for r in self.requests]

    def test_commit_order_waits_for_an_earlier_transaction(self):
        path = self.endpoint(ordering="strict", commit_order=True)
        self.endpoint("b", ordering="strict")
        for first, end in ((1, "commit"), (3, "rollback")):
            slow = self.transaction()
            self.send(first, connection=slow)
            self.send(first + 1)
            self.send(100 + first, name="b", key="other")
            self.wait(lambda n=100 + first: n in self.numbers())
            self.wait(lambda: "pg_stat_activity" in self.api.call(
                "GET", f"{path}/health").get("remedy", ""))
            self.assertNotIn(first + 1, self.numbers())
            getattr(slow, end)()
            self.wait_empty()
        self.assertEqual(self.numbers("k"), [1, 2, 4])

    def test_sequences_have_no_gaps_after_rollbacks(self):
        self.endpoint(ordering="strict", ordering_key="event",
                      stream_sequence=True)
        self.send(1)
        aborted = self.transaction()
        self.send(2, connection=aborted)
        aborted.rollback()
        self.send(3, key="other")
        self.send(4)
        self.wait_empty()
        self.assertEqual(sorted(self.sequences()), [(1, 1), (3, 1), (4, 2)])

    def test_a_late_commit_is_numbered_and_sent_last(self):
        self.respond = lambda r: 500 if (r.number, r.attempt) == (2, 0) else 204
        self.endpoint(ordering="strict", stream_sequence=True, retry="1h",
                      gap_timeout_seconds=0)
        slow = self.transaction()
        self.send(1, connection=slow)
        self.send(2, 3)
        self.wait_blocked(1)
        slow.commit()
        self.wait_blocked(2)
        self.api.call("POST", f"/v1/deliveries/{self.requests[0].id}/retry")
        self.wait_empty()
        self.assertEqual(self.sequences(), [(2, 1), (2, 1), (3, 2), (1, 3)])

    def test_a_retried_dead_letter_keeps_its_number(self):
        self.respond = lambda r: 400 if (r.number, r.attempt) == (1, 0) else 204
        self.endpoint(stream_sequence=True)
        self.send(1, 2)
        self.wait_empty()
        self.api.call("POST", f"/v1/deliveries/{self.requests[0].id}/retry")
        self.wait_empty()
        self.assertEqual(self.sequences(), [(1, 1), (2, 2), (1, 1)])

    def test_a_delivery_that_ends_before_it_is_numbered_is_not_sent(self):
        self.endpoint(stream_sequence=True)
        counter = self.transaction()
        counter.cursor().execute("lock postrider.stream_counter")
        self.send(1, 2, 3)
        self.wait(lambda: sql(self.db, """
            select from pg_stat_activity
            where datname = current_database() and wait_event_type = 'Lock'
              and application_name = 'postrider numbering'"""))
        _, (second,), _ = sql(self.db,
                              "select id from postrider.delivery order by id")
        sql(self.db, "delete from postrider.delivery where id = %s", second)
        counter.commit()
        self.wait_empty()
        self.assertEqual([(r.number, r.sequence) for r in self.requests],
                         [(1, "1"), (3, "2")])

    def test_keys_from_a_header_or_the_payload_separate_streams(self):
        self.respond = lambda r: 500 if r.number == 1 else 204
        events = [{"tenant": self.tenant, "type": "a",
                   "headers": {"X-Key": key},
                   "payload": {"n": number, "key": key}}
                  for number, key in enumerate("xxyx", 1)]
        for source in ("header:x-key", "json:/key", "/key"):
            with self.subTest(source):
                self.requests.clear()
                path = self.endpoint(ordering="strict", ordering_key=source,
                                     retry="1h", gap_timeout_seconds=0)
                first = self.api.call("POST", "/v1/events", events[0])
                self.api.call("POST", "/v1/events/batch", events[1:])
                self.wait_blocked(2)
                self.wait(lambda: self.count() == 3)
                self.api.call("POST", f"/v1/events/{first['id']}/replay", {})
                self.wait_blocked(3)
                self.assertEqual(sorted(self.numbers()), [1, 3])
                self.api.call("DELETE", path)

    def test_no_payload_fails_a_json_pointer(self):
        def stream(pointer, payload):
            return sql(self.db,
                       "select postrider.stream_of(%s, null, null, %s)",
                       f"json:{pointer}", payload)[0][0]

        [(key,)] = sql(self.db, "select hashtextextended('7', 0)")
        for pointer, payload in (
                ("/a", b'{"a": 7}'), ("/a", b'{"a": "\\u0037"}'),
                ("/a", b'\xef\xbb\xbf{"a": "7"}'), ("/a/1", b'{"a": [0, 7]}'),
                ("/a~1b/~01", b'{"a/b": {"~1": 7}}'), ("/", b'{"": 7}'),
                ("/a", b'{"b": "\\u0000\\ud800", "a": 7}')):
            self.assertEqual(stream(pointer, payload), key, payload)
        for payload in (b"", b"\xff\x00", b"{", b"[" * 100_000, b'{"a": null}',
                        b'{"a": ""}', json.dumps({"b": 7}).encode()):
            self.assertEqual(stream("/a", payload), 0, payload[:20])

    def test_a_bad_ordering_key_is_refused(self):
        path = self.endpoint()
        for source in ("header:", "header:a b", "json:a", "json:/~2", "body:a"):
            response = self.api.request("PATCH", path, {"ordering_key": source})
            self.assertEqual(response.status, 422, source)
            self.assertIn(b"json:/POINTER", response.body)


if __name__ == "__main__":
    unittest.main()
