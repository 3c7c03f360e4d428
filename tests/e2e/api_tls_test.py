"""TLS on the API listener: validation, reloading and the CLI."""
import contextlib
import http.client
import os
import shutil
import socket
import ssl
import subprocess
import tempfile
import textwrap
import unittest
from pathlib import Path

import harness

AUTHORIZED = {"Authorization": f"Bearer {harness.API_KEY.read_text().strip()}"}
P256 = "ec -pkeyopt ec_paramgen_curve:P-256"


def openssl(arguments: str) -> None:
    subprocess.run(["openssl", *arguments.split()], check=True,
                   capture_output=True)


def issue(name, issuer, extension="subjectAltName=DNS:localhost", days=2,
          key=P256):
    """Writes NAME.key, NAME.crt and NAME.chain, which includes the issuer."""
    openssl(f"req -new -newkey {key} -nodes -subj /CN={name} "
            f"-addext {extension} -keyout {name}.key -out {name}.csr")
    signer = (f"-CA {issuer}.crt -CAkey {issuer}.key" if issuer
              else f"-key {name}.key")
    openssl(f"x509 -req -in {name}.csr {signer} -days {days} "
            f"-copy_extensions copy -out {name}.crt")
    Path(f"{name}.chain").write_text(
        read(f"{name}.crt") + (read(f"{issuer}.crt") if issuer else ""))


def read(name: str) -> str:
    return Path(name).read_text()


def cli(*arguments: str) -> tuple[int, str]:
    result = subprocess.run(
        [harness.BINARY, *arguments], env=harness.environment(), text=True,
        capture_output=True, timeout=harness.TIMEOUT)
    return result.returncode, result.stderr


def setUpModule():
    folder = unittest.enterModuleContext(tempfile.TemporaryDirectory())
    unittest.enterModuleContext(contextlib.chdir(folder))
    issue("root", None, "basicConstraints=CA:TRUE")
    issue("issuer", "root", "basicConstraints=CA:TRUE")
    issue("first", "issuer")
    issue("renewed", "issuer", key="rsa:2048")
    issue("expired", "issuer", days=-1)
    issue("weak", "issuer", key="rsa:1024")
    issue("sibling", "issuer", "subjectAltName=DNS:other.example")
    issue("unrelated", None)


class CheckConfig(unittest.TestCase):
    def check(self, certificate, key):
        files = {"certificate": certificate, "key": key}
        return cli("check-config", "--embedded", "--strict",
                   *(f"--set=api.tls_{kind}_file={name}"
                     for kind, name in files.items() if name))

    def test_errors_name_the_cause(self):
        openssl("x509 -in first.crt -outform DER -out crt.der")
        openssl("pkey -in first.key -outform DER -out key.der")
        encrypt = "pkey -in first.key -aes128 -passout pass:test"
        openssl(f"{encrypt} -out pkcs8.key")
        openssl(f"{encrypt} -traditional -out legacy.key")
        Path("reversed").write_text(read("issuer.crt") + read("first.crt"))
        Path("cut").write_text(read("first.chain")[:-100])
        for certificate, key, message in [
                ("first.chain", "sibling.key", "does not match"),
                ("first.chain", "renewed.key", "does not match"),
                ("first.chain", "pkcs8.key", "is encrypted"),
                ("first.chain", "legacy.key", "is encrypted"),
                ("crt.der", "first.key", "certificate_file: is binary DER"),
                ("first.chain", "key.der", "key_file: is binary DER"),
                ("first.key", "first.chain", "swapped"),
                ("first.csr", "first.key", "signing request"),
                ("reversed", "first.key", "server's certificate first"),
                ("cut", "first.key", "truncated"),
                ("weak.chain", "weak.key", "too weak"),
                ("absent", "first.key", "No such file"),
                ("first.chain", None, "requires api.tls_key_file"),
                (None, "first.key", "requires api.tls_certificate_file")]:
            with self.subTest(certificate=certificate, key=key):
                code, errors = self.check(certificate, key)
                self.assertEqual(code, 3)
                self.assertIn(message, errors)

    def test_warns_of_expiry_but_not_of_a_public_certificate(self):
        os.chmod("first.chain", 0o644)
        self.assertEqual(self.check("first.chain", "first.key")[0], 0)
        code, errors = self.check("expired.chain", "expired.key")
        self.assertEqual(code, 8)
        self.assertIn("expired at 20", errors)


class Listener(unittest.TestCase):
    @staticmethod
    def install(certificate, key=None):
        shutil.copy(f"{certificate}.chain", "live.chain")
        shutil.copy(f"{key or certificate}.key", "live.key")

    @classmethod
    def setUpClass(cls):
        db = cls.enterClassContext(harness.migrated_database())
        cls.install("first")
        cls.api, _ = cls.enterClassContext(harness.node(
            db, "node.role=api", "api.header_timeout=3s", "api.idle_timeout=1h",
            "api.tls_certificate_file=live.chain", "api.tls_key_file=live.key"))
        Path("node.toml").write_text(f"""[api]
            listen = "0.0.0.0:{cls.api.port}"
            key_file = "{harness.API_KEY}"
            tls_certificate_file = "live.chain"
            tls_key_file = "live.key"
            """)
        # Stays open across all reloads.
        cls.control = cls.connect()

    @classmethod
    def connect(cls, version=ssl.TLSVersion.TLSv1_3):
        context = ssl.create_default_context(cafile="root.crt")
        context.maximum_version = version
        connection = http.client.HTTPSConnection(
            "localhost", cls.api.port, timeout=harness.TIMEOUT, context=context)
        cls.addClassCleanup(connection.close)
        connection.connect()
        return connection

    def setUp(self):
        self.install("first")
        self.reload()

    def reload(self, status=200):
        self.control.request("POST", "/v1/config/reload", headers=AUTHORIZED)
        response = self.control.getresponse()
        body = response.read().decode()
        self.assertEqual(response.status, status, body)
        self.assertNotIn(read("first.key").splitlines()[2], body)
        return body

    def served(self, *version):
        return self.connect(*version).sock.getpeercert()["subject"][0][0][1]

    def test_a_reload_applies_only_a_good_pair(self):
        for pair, message in [(("renewed", "first"), "does not match"),
                              (("expired",), "expired at")]:
            self.install(*pair)
            self.assertIn(message, self.reload(422))
            self.assertEqual(self.served(), "first")
        self.install("renewed")
        self.reload()
        self.assertEqual(self.served(), "renewed")
        self.assertEqual(self.served(ssl.TLSVersion.TLSv1_2), "renewed")

    def test_pem_as_people_save_and_concatenate_it(self):
        parts = [read(name)
                 for name in ("renewed.crt", "issuer.crt", "renewed.key")]
        for name, save in {
                "Windows": lambda text: "\ufeff" + text.replace("\n", "\r\n"),
                "no final newline": str.strip,
                "indented": lambda text: textwrap.indent(text, "  "),
                "annotated": lambda text: "subject=Müller\n" + text}.items():
            with self.subTest(name):
                for file in "live.chain", "live.key":
                    Path(file).write_bytes("".join(map(save, parts)).encode())
                self.reload()
                self.assertEqual(self.served(), "renewed")

    def test_plain_http_is_told_to_use_https(self):
        response = self.api.request("POST", "/v1/events", "x" * 100_000)
        self.assertEqual(response.status, 400)
        self.assertIn("use https://", response.json()["detail"])

    def test_a_stalled_handshake_is_closed(self):
        idle = self.connect()
        silent, partial = (self.enterContext(socket.create_connection(
            ("127.0.0.1", self.api.port), harness.TIMEOUT)) for _ in range(2))
        partial.sendall(b"\x16\x03\x01\x02\x00\x01")
        self.assertEqual((silent.recv(1), partial.recv(1)), (b"", b""))
        idle.request("GET", "/v1/tenants", headers=AUTHORIZED)
        self.assertEqual(idle.getresponse().status, 200)

    def test_cli_with_a_private_ca(self):
        for origin, options, message in [
                ("https://localhost", ["--ca-file=root.crt"], ""),
                ("https://localhost", [], "--ca-file"),
                ("https://127.0.0.1", ["--ca-file=root.crt"], "mismatch"),
                ("http://localhost", [], "use https://")]:
            with self.subTest(origin=origin, options=options):
                code, errors = cli(
                    "tenants", "list", f"--url={origin}:{self.api.port}",
                    f"--token-file={harness.API_KEY}", *options)
                self.assertEqual(code != 0, bool(message), errors)
                self.assertIn(message, errors)

    def test_cli_accepts_only_the_node_of_its_config_file(self):
        for other in "sibling", "unrelated":
            self.install(other)
            self.assertIn("TLS connection",
                          cli("tenants", "list", "-c", "node.toml")[1])
        self.reload()  # now it serves the self-signed certificate
        self.assertEqual(cli("tenants", "list", "-c", "node.toml")[0], 0)

    def test_cli_reloads_a_renewed_certificate(self):
        self.install("renewed")
        self.assertEqual(cli("config", "reload", "-c", "node.toml")[0], 0)
        self.assertEqual(self.served(), "renewed")
        shutil.copy("first.crt", "live.chain")
        shutil.copy("first.key", "live.key")
        self.assertEqual(cli("config", "reload", "-c", "node.toml",
                             "--ca-file=root.crt")[0], 0)


if __name__ == "__main__":
    unittest.main()
