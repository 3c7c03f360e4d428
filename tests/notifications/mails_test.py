"""What the mails say, and how they survive a bad mail server."""
import html
import os
import random
import subprocess
import unittest

import harness
from harness import poll
from mail_case import MailCase
from smtp_server import PASSWORD, SmtpServer

LOGO = b"\x89PNG\r\n\x1a\n" + bytes(range(256)) * 8
HOSTILE = 'a\r\nBcc: b@example.com\r\n\r\n.\r\n<b>&"größe 🚚" =?utf-8?q?x?='
PIECES = ["\r", "\n", ".", " ", "=", "=?", "?=", "<i>", "&", '"', "\\", "é",
          "🚚", "x" * 20, "--=_alternative", "\t"]


def one_line(text):
    return text.translate(dict.fromkeys(range(32), " "))


class Mails(MailCase):
    def test_they_are_branded_and_keep_text_as_text(self):
        seed = int(os.environ.get("POSTRIDER_SEED", random.randrange(10**9)))
        print(f"POSTRIDER_SEED={seed}")
        choose = random.Random(seed).choices
        texts = [HOSTILE] + [
            "".join(choose(PIECES, k=12))[:70] + "!" for _ in range(15)]
        smtp = self.enterContext(SmtpServer("implicit"))
        api, _ = self.enterContext(self.node(
            smtp, "portal.name=Zahl & Söhne", "portal.color=#1a73e8",
            f"portal.logo_file={self.file('logo', LOGO)}",
            "notifications.link=https://app.example/{tenant}?a=1&e={endpoint}"))
        ids = []
        for n, text in enumerate(texts):
            self.tenant(api, f"t{n}", name=text)
            ids.append(self.failing(api, f"t{n}", f"e{n}", description=text))
        poll(lambda: len(smtp.mails) == len(texts))
        for n, text in enumerate(map(one_line, texts)):
            [mail] = smtp.to(f"t{n}@example.com")
            self.assertTrue(mail.encrypted and mail.logged_in)
            self.assertEqual((mail.sender, len(mail.recipients)),
                             ("hooks@platform.example", 1))
            self.assertEqual(mail.message.keys(), [
                "From", "To", "Subject", "Date", "Message-ID", "Auto-Submitted",
                "MIME-Version", "Content-Type"])
            self.assertEqual(mail.message["From"].addresses[0].display_name,
                             "Zahl & Söhne")
            self.assertEqual(
                mail.subject,
                f'[Zahl & Söhne] Webhook endpoint "{text}" is failing')
            self.assertTrue(mail.raw.isascii())
            self.assertLessEqual(max(map(len, mail.raw.splitlines())), 100)
            page = mail.body("html")
            self.assertNotRegex(page, r"<[bi]\b")
            self.assertIn("#1a73e8", page)
            for body in (mail.body(), html.unescape(page)):
                self.assertIn(f"contact of {text}.", body)
                self.assertIn("HTTP 400", body)
                self.assertIn(f"https://app.example/t{n}?a=1&e={ids[n]}", body)
                self.assertEqual(sum(one in body for one in ids), 1)
                self.assertNotIn("-token", body)
            self.assertEqual([part.get_content() for part in mail.message.walk()
                              if part["Content-ID"]], [LOGO])
            self.assertNotIn("-token", str(self.events(f"e{n}")))

    def test_endpoints_on_one_host_can_be_told_apart(self):
        smtp = self.enterContext(SmtpServer())
        self.statuses["/path-token"] = 400
        with self.node(None) as (api, _):
            self.tenant(api, "acme")
            ids = [api.call("POST", "/v1/endpoints", {
                "tenant": "acme", "url": self.origin + "/path-token",
                "types": types})["id"] for types in (["*"], ["b.*", "a"])]
            self.publish(api, "acme", "a")
            poll(lambda: len(self.sql("table postrider.notice")) == 2)
        with self.node(smtp):
            body = self.wait_for_mail(smtp, "acme", 1).body()
        for one, types in zip(ids, ("all event types", "a, b.*")):
            self.assertIn(f"endpoint {one} at {self.origin} is failing", body)
            self.assertIn(f"Endpoint {one} at {self.origin}, for {types}", body)
        self.assertNotIn("-token", body)

    def test_they_wait_for_a_dead_server_and_are_combined(self):
        smtp = self.enterContext(SmtpServer(listening=False))
        smtp.refusals = {"gone@example.com": "550 5.1.1 no such user",
                         "full@example.com": "452 4.2.2 mailbox full"}
        with self.node(None) as (api, _):
            self.tenant(api, "acme", *smtp.refusals, "ops@example.com",
                        "removed@example.com")
            self.tenant(api, "old")
            self.failing(api, "old", "old")
            for n in range(22):
                self.failing(api, "acme", f"e{n}")
            poll(lambda: len(self.sql("table postrider.notice")) == 23)
            api.call("PATCH", "/v1/tenants/acme",
                     {"contacts": [*smtp.refusals, "ops@example.com"]})
        self.sql("update postrider.recipient set due_at = now() + interval "
                 "'1 hour', noticed_at = now() - interval '73 hours' "
                 "where tenant = 'old'")

        with self.node(smtp, "notifications.interval=1h") as (api, admin):
            poll(lambda: self.counted(admin, "failed"))
            smtp.listen()
            [mail] = poll(lambda: smtp.to("ops@example.com"))
            self.assertEqual(mail.subject, "Webhook endpoints: 22 failing")
            self.assertEqual(mail.body().count("is failing"), 20)
            self.assertIn("And 2 more", mail.body())
            poll(lambda: all(reply in api.log.read_text()
                             for reply in smtp.refusals.values()))
            del smtp.refusals["full@example.com"]
            poll(lambda: smtp.to("full@example.com"))

            # Within its interval acme gets no mail, but another tenant does.
            self.failing(api, "acme", "later")
            poll(lambda: self.stages("later"))
            self.tenant(api, "other")
            self.failing(api, "other", "other")
            poll(lambda: self.counted(admin, "sent") == 3)
            self.assertEqual(smtp.mails[-1].recipients, ["other@example.com"])
            self.sql("update postrider.recipient set due_at = now() "
                     "where address = 'ops@example.com'")
            poll(lambda: len(smtp.mails) == 4)
            self.assertIn('"later" is failing', smtp.mails[-1].subject)
            self.assertEqual([self.counted(admin, result)
                              for result in ("rejected", "expired")], [1, 1])
            self.assertNotIn(PASSWORD, api.log.read_text()
                             + str(api.call("GET", "/v1/config")))

    def test_a_hanging_server_delays_neither_delivery_nor_shutdown(self):
        smtp = self.enterContext(SmtpServer())
        for count, command in enumerate(("EHLO", "DATA", "QUIT"), 1):
            smtp.hangs_at = command
            # The node must exit cleanly long before this timeout.
            with self.node(smtp, "smtp.timeout=10m") as (api, _):
                if count == 1:
                    self.tenant(api, "acme")
                    self.failing(api, "acme", "first")
                poll(lambda: smtp.hung == count)
                if count == 1:
                    self.failing(api, "acme", "second")
                    poll(lambda: self.stages("second"))
        self.assertEqual([mail.subject for mail in smtp.mails],
                         ["Webhook endpoints: 2 failing"])
        self.wait_until_sent()

    def check(self, *settings):
        command = [harness.BINARY, "check-config", "--embedded", "--connect"]
        for one in ("api.listen=127.0.0.1:0", "admin.listen=127.0.0.1:0",
                    *settings):
            command += ["--set", one]
        done = subprocess.run(
            command, env=harness.environment(), stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True, timeout=harness.TIMEOUT)
        return f"{done.returncode} {done.stdout}"

    def test_a_reload_turns_them_on_and_changes_the_server(self):
        first, second = (self.enterContext(SmtpServer()) for _ in range(2))
        file = self.file("postrider.toml", b"")
        command = [harness.BINARY, "serve", "--config", file]
        for setting in (
                "api.listen=127.0.0.1:0", "admin.listen=127.0.0.1:0",
                "guard.allow=127.0.0.1/32", f"http.ca_file={harness.TLS_CERT}",
                f"api.key_file={harness.API_KEY}",
                f"storage.secret_key_file={harness.MASTER_KEY}",
                "notifications.failing_after=0s"):
            command += ["--set", setting]
        api, _ = self.enterContext(
            harness.serving(command, harness.environment(self.db)))
        for tenant, server in ("one", first), ("two", second):
            pairs = (one.split("=") for one in self.smtp_settings(server))
            file.write_text("".join(
                f"{key} = {value if value.isdigit() else repr(value)}\n"
                for key, value in pairs))
            api.call("POST", "/v1/config/reload")
            self.tenant(api, tenant)
            self.failing(api, tenant, tenant)
            poll(lambda: server.to(f"{tenant}@example.com"))
            self.wait_until_sent()
        self.assertEqual((len(first.mails), len(second.mails)), (1, 1))

    def test_check_config_says_why_mail_would_fail(self):
        smtp = self.enterContext(SmtpServer())
        plain = self.enterContext(SmtpServer("none"))
        good = self.smtp_settings(smtp)
        self.assertRegex(self.check(*good), r"(?s)^0 .*accepts the login")
        self.assertRegex(self.check(*self.smtp_settings(plain)), "^0 ")
        for setting, error in {
                "smtp.ca_file=": "certificate",
                f"smtp.port={plain.port}": "STARTTLS",
                "smtp.from=": "requires smtp.from",
                "smtp.from=nobody": "not an e-mail address",
                "smtp.host=127.0.0.1:25": "without a scheme or port",
                "notifications.link=https://a.example/{id}": "placeholders",
                "notifications.link=javascript:x": "not a URL"}.items():
            self.assertRegex(self.check(*good, setting), f"(?s)^3 .*{error}")
        self.assertEqual((smtp.logins, plain.logins), (1, 1))

        wrong = self.check(*self.smtp_settings(smtp, "wrong"))
        self.assertRegex(wrong, "(?s)^3 .*refused the login: 535")
        self.assertNotIn(b"wrong".hex(), wrong)
        smtp.hangs_at = "EHLO"
        self.assertRegex(self.check(*good, "smtp.timeout=1s"),
                         "(?s)^3 .*time")
        self.assertEqual(smtp.mails + plain.mails, [])

    def test_a_login_in_clear_text_is_refused_unless_on_loopback(self):
        file = self.file("main.toml", b"""[smtp]
            host = "mail.example"
            tls = "none"
            from = "a@example.com"
            user = "a"
            password = "b"
            """)
        done = subprocess.run(
            [harness.BINARY, "check-config", "--embedded", file],
            env=harness.environment(), capture_output=True, text=True)
        self.assertEqual(done.returncode, 3)
        self.assertIn("clear text", done.stderr)


if __name__ == "__main__":
    unittest.main()
