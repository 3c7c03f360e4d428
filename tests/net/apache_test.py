"""Deliveries to Apache httpd, with a private CA and client certificates.

Apache asks for a certificate that only one path needs after the handshake.
"""
import socket
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

from harness import poll, sql
from node_case import NodeCase
from ports import free_port

MODULES = "".join(
    f"LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so\n"
    for name in ("mpm_event", "authz_core", "ssl", "http2"))
CONFIG = MODULES + """
ServerName localhost
User #65534
Group #65534
DefaultRuntimeDir .
PidFile pid
ErrorLog error.log
MaxKeepAliveRequests 0
CustomLog access.log "%q %>s %H %{SSL_CLIENT_S_DN_CN}x %{remote}p"
DocumentRoot www
SSLCACertificateFile root.pem
SSLVerifyDepth 2
<Location /private>
  SSLVerifyClient require
</Location>
"""
HOST = """
Listen 127.0.0.1:{port}
<VirtualHost 127.0.0.1:{port}>
  SSLEngine on
  SSLCertificateFile chain.pem
  SSLCertificateKeyFile server.key
  {settings}
</VirtualHost>
"""
HOSTS = {
    "http1": "",
    "http2": "Protocols h2 http/1.1",
    "tls12": "SSLProtocol TLSv1.2",
    "tls12_http2": "SSLProtocol TLSv1.2\nProtocols h2 http/1.1",
    "whole_host": "SSLVerifyClient require\nProtocols h2 http/1.1",
    "whole_host_tls12": "SSLVerifyClient require\nSSLProtocol TLSv1.2"}


def issue(folder: Path, name: str, issuer: str | None, extension: str) -> None:
    signer = ["-CA", f"{issuer}.pem", "-CAkey", f"{issuer}.key"]
    subprocess.run(
        ["openssl", "req", "-x509", "-config", "/dev/null", "-nodes",
         "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
         "-subj", f"/CN={name}", "-addext", extension,
         "-out", f"{name}.pem", "-keyout", f"{name}.key",
         *(signer if issuer else [])],
        cwd=folder, check=True, capture_output=True)


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class Apache(NodeCase):
    folder: Path
    ports: dict[str, int]

    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.folder.chmod(0o755)
        authority = "basicConstraints=critical,CA:TRUE"
        issue(cls.folder, "root", None, authority)
        issue(cls.folder, "other", None, authority)
        issue(cls.folder, "middle", "root", authority)
        issue(cls.folder, "server", "middle", "subjectAltName=IP:127.0.0.1")
        issue(cls.folder, "shop", "middle", "extendedKeyUsage=clientAuth")
        (cls.folder / "chain.pem").write_text(cls.pem("server", "middle"))
        (cls.folder / "www").mkdir()
        for path in "public", "private":
            (cls.folder / "www" / path).touch()
        cls.ports = {name: free_port() for name in HOSTS}
        (cls.folder / "config").write_text(CONFIG + "".join(
            HOST.format(port=cls.ports[name], settings=settings)
            for name, settings in HOSTS.items()))
        # In a session of its own, because it signals its whole process group.
        apache = cls.enterClassContext(subprocess.Popen(
            ["/usr/sbin/apache2", "-DFOREGROUND", "-d", cls.folder,
             "-f", "config"], start_new_session=True))
        cls.addClassCleanup(apache.terminate)
        poll(lambda: all(map(is_listening, cls.ports.values())))
        super().setUpClass()

    @classmethod
    def pem(cls, *names: str) -> str:
        return "".join((cls.folder / f"{n}.pem").read_text() for n in names)

    def identity(self) -> dict[str, str]:
        return {"certificate": self.pem("shop", "middle"),
                "key": (self.folder / "shop.key").read_text()}

    def endpoint(self, host: str, path: str, **fields: Any) -> str:
        url = f"https://127.0.0.1:{self.ports[host]}/{path}?{self.tenant}"
        return self.api.call("POST", "/v1/endpoints", {
            "tenant": self.tenant, "url": url, "types": ["*"], "retry": "1h",
            "ca_certificate": self.pem("root"), **fields})["id"]

    def probe(self, endpoint: str) -> tuple[Any, str]:
        """The status or the error of a test request, and its detail."""
        result = self.api.call("POST", f"/v1/endpoints/{endpoint}/test", {})
        return (result.get("status_code") or result["error"],
                result.get("detail") or "")

    def accepted(self) -> list[list[str]]:
        """The protocol, client name and client port of each 200."""
        lines = (self.folder / "access.log").read_text().split("\n")[:-1]
        return [line.split()[2:] for line in lines
                if line.startswith(f"?{self.tenant} 200")]

    def deliver(self, count: int, size: int = 1) -> list[list[str]]:
        """Each event must succeed at its first attempt."""
        def attempts() -> list[tuple[Any, ...]]:
            return sql(self.db, """
                select a.outcome::text, a.response from postrider.any_attempt a
                join postrider.endpoint e on e.id = a.endpoint
                where e.tenant = %s""", self.tenant)

        sql(self.db, """
            select postrider.publish(%s, 'a.b', to_jsonb(repeat('x', %s)))
            from generate_series(1, %s)""", self.tenant, size, count)
        poll(lambda: len(attempts()) >= count, attempts)
        self.assertEqual([row[0] for row in attempts()], ["succeeded"] * count,
                         attempts())
        poll(lambda: len(self.accepted()) >= count, self.accepted)
        self.assertEqual(len(self.accepted()), count)
        return self.accepted()

    def test_certificate_for_one_path_over_tls_13(self) -> None:
        for host, size in (("http1", 1), ("http2", 1), ("http2", 100_000)):
            with self.subTest(host=host, size=size):
                self.tenant = self.new_tenant()
                self.endpoint(host, "private", ordering="none",
                              client_certificate=self.identity())
                seen = self.deliver(30, size)
                self.assertEqual({(protocol, name) for protocol, name, _
                                  in seen}, {("HTTP/1.1", "shop")})

    def test_authenticated_connection_is_reused_but_not_lent(self) -> None:
        self.endpoint("http2", "private", client_certificate=self.identity())
        self.assertLess(len({port for _, _, port in self.deliver(80)}), 4)
        self.assertEqual(self.probe(self.endpoint("http2", "private"))[0], 403)

    def test_certificate_costs_no_http2_where_none_is_asked_late(self) -> None:
        for host, name in ("http2", "-"), ("whole_host", "shop"):
            self.tenant = self.new_tenant()
            self.endpoint(host, "public", client_certificate=self.identity())
            self.assertEqual(self.deliver(1)[0][:2], ["HTTP/2.0", name])

    def test_renegotiation_is_named_and_its_remedy_works(self) -> None:
        ours = {"client_certificate": self.identity()}
        for host in "tls12", "tls12_http2":
            error, detail = self.probe(self.endpoint(host, "private", **ours))
            self.assertEqual(error, "tls_failure", host)
            self.assertRegex(detail, "renegotiation.*TLS 1.3.*whole host")
        remedied = self.endpoint("whole_host_tls12", "private", **ours)
        self.assertEqual(self.probe(remedied)[0], 200)

    def test_missing_client_certificate_is_named(self) -> None:
        for host in "whole_host", "whole_host_tls12", "tls12":
            error, detail = self.probe(self.endpoint(host, "private"))
            self.assertEqual(error, "tls_failure", host)
            self.assertIn("client_certificate", detail)

    def test_any_certificate_of_the_chain_is_an_anchor(self) -> None:
        for names in ["root"], ["middle"], ["server"], ["other", "root"]:
            made = self.endpoint("http1", "public",
                                 ca_certificate=self.pem(*names))
            self.assertEqual(self.probe(made)[0], 200, names)

    def test_changed_or_removed_ca_ends_the_trust(self) -> None:
        for host in "http1", "http2", "tls12":
            made = self.endpoint(host, "public")
            for ca, result in ((self.pem("root"), 200),
                               (self.pem("other"), "tls_certificate"),
                               (self.pem("root"), 200),
                               (None, "tls_certificate")):
                self.api.call("PATCH", f"/v1/endpoints/{made}",
                              {"ca_certificate": ca})
                self.assertEqual(self.probe(made)[0], result, host)


if __name__ == "__main__":
    unittest.main()
