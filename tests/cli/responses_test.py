"""Responses from a proxy or the wrong server, also in the middle of a job."""
import unittest

from command_case import CommandCase

PAGE = "<html>Sign in</html>"
BAD_GATEWAY = 502, PAGE
SEND = "send a --tenant a"


def stored(count):
    return 200, {"accepted": count, "duplicates": 0, "rejected": 0}


class Responses(CommandCase):
    def setUp(self):
        super().setUp()
        self.write("lines", '{"payload":1}\n' * 600)

    def test_a_foreign_success_is_an_error(self):
        for body in PAGE, "", {"ok": True}:
            self.serve((200, body))
            for line in (SEND, f"{SEND} --repeat 2", f"{SEND} --ndjson lines",
                         "events list", "events payload a", "config reload",
                         "dead-letters purge --yes", "replay --yes", "stats",
                         "tenants delete a --yes", "tenants create a",
                         "endpoints pause a", "deliveries retry a",
                         "nodes --json", "dead-letters summary --json"):
                with self.subTest(line, body=body):
                    self.cli(line, 1, "unexpected response", "--url")
            self.cli("health", 1, "without a health report")

    def test_errors_name_the_likely_cause(self):
        for response, code, message in (
                (BAD_GATEWAY, 1, "502 and an HTML page: a proxy"),
                ((308, ""), 1, "redirects are not followed"),
                ((200, '{"id":'), 1, "incomplete JSON"),
                ((403, {"code": 403}), 6, "403 and unrecognized JSON"),
                ((None, ""), 4, "may have taken effect")):
            self.serve(response)
            self.cli(SEND, code, message)

    def test_batches_shrink_to_the_servers_limit(self):
        requests = self.serve((413, ""), stored(250), stored(250), stored(100))
        self.assertEqual(self.json(f"{SEND} --ndjson lines")["accepted"], 600)
        self.assertEqual(len(requests), 4)

    def test_a_batch_is_in_doubt_unless_it_was_refused(self):
        for response, code, message in (
                (BAD_GATEWAY, 1, "lines 501 to 600 may be too"),
                ((401, ""), 6, "nothing from line 501 on")):
            self.serve(stored(500), response)
            self.cli(f"{SEND} --ndjson lines", code, message, "--skip 500")

    def test_partial_work_is_reported(self):
        found = 200, {"id": "x", "state": "running"}
        for line, responses, message in (
                (f"{SEND} --wait", [found], "x is stored"),
                ("events replay a", [found], "x continues in the background"),
                ("deliveries retry a b", [found], "continue from b"),
                ("endpoints delete a b --yes --expect 2",
                 [found, found, (204, "")], "1 of 2 were deleted"),
                ("dead-letters retry --yes --expect 9",
                 [(200, {"count": 9}), (200, {"retried": 4, "next_cursor": 1})],
                 "4 of 9 were retried")):
            self.serve(*responses, (None, ""))
            self.cli(line, 4, message)
        self.serve(found, BAD_GATEWAY)
        self.cli(f"{SEND} --repeat 3", 7, "--repeat 2 sends the rest")

    def test_an_incomplete_payload_is_not_printed(self):
        self.serve((200, "ab"), (200, {"size": 3}))
        self.assertEqual(self.cli("events payload a", 1, "2 bytes"), "")


if __name__ == "__main__":
    unittest.main()
