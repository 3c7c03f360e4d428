"""Files as editors and shells save them give the same result as clean ones."""
import base64
import hmac
import json
import random
import signal
import unittest

import harness
from command_case import NodeCommandCase

KEY = b"k" * 32
SECRET = "whsec_" + base64.b64encode(KEY).decode()
SIGN = "sign --secret-file secret --id m --body body"


def saved_forms(text):
    windows = "\r\n" + text.replace("\n", " \r\n\r\n")
    for encoding in "utf-8", "utf-16-le", "utf-16-be", "utf-32-le":
        yield ("\ufeff" + windows).encode(encoding)
    yield text.encode("utf-16-le")


class InputFiles(NodeCommandCase):
    def test_json_payload_and_api_key(self):
        payload = '{"name":  "Zoë 😀\ufeff", "n": 1.10}'
        for data, key in zip(saved_forms(payload + "\n"),
                             saved_forms(harness.API_KEY.read_text())):
            self.write("data", data)
            self.write("key", key)
            event = self.json(f"{self.send} --data @data --token-file key")
            self.assertEqual(self.payload(event), payload.encode())

    def test_other_payloads_and_signed_bodies_keep_their_bytes(self):
        for body, secret in zip(saved_forms("a\n"), saved_forms(SECRET)):
            self.write("body", body)
            self.write("secret", secret)
            event = self.json(
                f"{self.send} --data @body --content-type text/csv")
            self.assertEqual(self.payload(event), body)
            digest = hmac.digest(KEY, b"m.1." + body, "sha256")
            self.assertIn(base64.b64encode(digest).decode(),
                          self.cli(SIGN + " --timestamp 1"))

    def test_headers_to_verify(self):
        self.write("body", "\ufeffa\r\n")
        self.write("secret", SECRET)
        headers = self.cli(SIGN)
        for form in (*saved_forms(headers), self.cli(SIGN + " --json"),
                     headers.replace("webhook-", "  Webhook-")):
            self.write("h", form)
            self.cli("verify --secret-file secret --headers h --body body")
        self.cli("verify --public-key abc --headers h", 8, "is not whpk_")

    def test_pem_files(self):
        origin, _ = self.enterContext(harness.receiver({}))
        for certificate, key in zip(saved_forms(harness.TLS_CERT.read_text()),
                                    saved_forms(harness.TLS_KEY.read_text())):
            self.write("crt", certificate)
            self.write("key", key)
            self.cli(f"endpoints create {origin} "
                     f"--tenant {self.tenant} --types unused "
                     "--client-certificate crt --client-key key")
            self.cli("check-config --embedded --connect --set http.ca_file=crt "
                     "--set api.listen=127.0.0.1:0 "
                     "--set admin.listen=127.0.0.1:0")

    def test_benchmark_report(self):
        for form in saved_forms('{"scenario":"e2e","settings":{},"phases":[]}'):
            self.write("report", form)
            self.cli("bench deliver --compare report", 2, "from `bench e2e`")

    def test_unreadable_files_name_the_cause(self):
        self.write("cut", "{}".encode("utf-16")[:-1])
        self.write("empty", "\ufeff\r\n")
        with open(self.folder / "huge", "wb") as huge:
            huge.truncate(97 << 20)
        for option in "--data @", "--ndjson ", "--token-file ":
            for name, cause in ((".", "Is a directory"), ("cut", "UTF-16"),
                                ("missing", "No such file"), ("huge", "limit")):
                self.cli(f"{self.send} {option}{name}", 2, cause)
        self.cli(f"{self.send} --data @empty", 2, "it is empty")
        self.cli(f"{self.send} --data empty", 2, "write @empty")
        self.cli(f"{self.send} --ndjson empty", 0, "has no events")
        self.assertEqual(self.events(), [])

    def test_ndjson_with_random_text_across_read_boundaries(self):
        choose = random.Random(7).choices
        texts = ["".join(choose("a😀é\u010a\u0a0d", k=9000)) for _ in range(8)]
        lines = "".join(
            json.dumps({"id": f"e{i}", "payload": text}, ensure_ascii=False)
            + "\n" for i, text in enumerate(texts))
        # A line whose payload differed from the first form's would be rejected.
        for form in *saved_forms(lines), lines.replace("\n", "\n\ufeff"):
            self.write("lines", form)
            counts = self.json(f"{self.send} --ndjson lines")
            self.assertEqual(counts["accepted"] + counts["duplicates"], 8)
        self.assertCountEqual(
            [json.loads(self.payload(event)) for event in self.events()], texts)

    def test_resuming_after_a_bad_line_stores_each_event_once(self):
        good = '\n' + '{"payload":1}\n' * 501
        self.write("lines", good + "oops\n")
        counts = self.json(f"{self.send} --ndjson lines", 2, "line 503",
                           "500 events are stored", "--skip 501")
        self.assertEqual(len(self.events()), counts["accepted"])
        self.write("lines", good + '{"payload":2}')
        self.cli(f"{self.send} --ndjson lines --skip 0{counts['resume_skip']}")
        self.assertEqual(len(self.events()), 502)
        self.cli(f"{self.send} --ndjson lines --skip 600", 0, "has 503 lines")

    def test_an_open_pipe_is_sent_and_a_signal_reports_progress(self):
        process = self.start(f"{self.send} --ndjson -")
        print('{"payload":1}\n{"payload":2}', file=process.stdin, flush=True)
        harness.poll(self.events)
        process.terminate()
        self.assertEqual(process.wait(harness.TIMEOUT), -signal.SIGTERM)
        self.assertIn(f"--skip {len(self.events())} ", process.stderr.read())

    def test_options_are_defaults_for_lines(self):
        self.write("lines", '{}\n{"payload":1,"ordering_key":"own",'
                   '"content_type":"application/json"}')
        self.cli(f"{self.send} --ndjson lines --ordering-key k --data a,b -v "
                 "--content-type text/csv", 0, "/v1/events/batch -> 200")
        self.assertCountEqual(
            [(event["ordering_key"], event["content_type"], self.payload(event))
             for event in self.events()],
            [("k", "text/csv", b"a,b"), ("own", "application/json", b"1")])
        self.cli(f"{self.send} --ndjson lines --skip 1 --data 2", 0,
                 "--data had no effect")


if __name__ == "__main__":
    unittest.main()
