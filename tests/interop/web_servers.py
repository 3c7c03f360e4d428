"""Web servers that speak HTTP/2 and HTTP/1.1 over TLS, on loopback.

They keep their default limits. The proxies pass requests to a receiver in
Node.js. Every receiver appends to the same log.
"""
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import unittest
from contextlib import ExitStack, suppress
from pathlib import Path

from harness import TLS_CERT, TLS_KEY, poll, sql
from kafka_server import KEY_STORE_PASSWORD, key_store
from ports import free_port
from svix_sdk import ROOT, TOOLS

DEBIAN = TOOLS / "debian/usr"
RECEIVERS = ROOT / "tests/interop/receivers"
NAMES = ["caddy", "go", "haproxy", "lighttpd", "nginx", "node", "tomcat",
         "varnish"]


def publish(db, tenant, size, count):
    """Publishes events with payloads of `size` bytes in one commit."""
    sql(db, """
        select postrider.publish_many(
          array_fill(%s::text, array[n]), array_fill('a'::text, array[n]),
          array_fill(to_jsonb(repeat('x', %s)), array[n]))
        from (values (%s)) as given(n)""", tenant, size - 2, count)


def program(path):
    found = shutil.which(path) or shutil.which(Path(path).name)
    if not found:
        raise unittest.SkipTest(f"{path} is missing; see tests/run --interop")
    return found


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


class WebServers(ExitStack):
    """Each method starts the server of its name on `self.port`."""

    def __init__(self):
        super().__init__()
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.folder.chmod(0o755)
        self.port = free_port()
        self.arrivals = self.file("arrivals", "")
        self.output = self.file("output", "")

    def file(self, name, text):
        (self.folder / name).write_text(text)
        return self.folder / name

    def run(self, port, *command, **variables):
        output = self.enter_context(self.output.open("a"))
        process = self.enter_context(subprocess.Popen(
            list(map(str, command)), cwd=self.folder, stdout=output,
            stderr=output, start_new_session=True,
            env={"PATH": os.environ["PATH"], "HOME": str(self.folder)}
            | variables))

        def kill():
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
        self.callback(kill)
        poll(lambda: process.poll() is not None or is_listening(port))
        assert is_listening(port), self.output.read_text()

    def backend(self):
        port = free_port()
        self.run(port, "node", RECEIVERS / "receiver.mjs", port, self.arrivals)
        return port

    def delayed(self, milliseconds):
        """Returns a port that leads to the server with that round-trip time."""
        port = free_port()
        self.run(port, "node", RECEIVERS / "delay.mjs", port, self.port,
                 milliseconds)
        return port

    def receiver(self, *command, tls=(TLS_CERT, TLS_KEY)):
        self.run(self.port, *command, self.port, self.arrivals, *tls)

    def node(self):
        self.receiver("node", RECEIVERS / "receiver.mjs")

    def node_without_http1(self):
        self.receiver("env", "ONLY_HTTP2=1", "node", RECEIVERS / "receiver.mjs")

    def go(self):
        self.receiver(program(TOOLS / "go-receiver"))

    def tomcat(self):
        jars = [DEBIAN / f"share/java/tomcat10-{name}.jar"
                for name in ("embed-core", "annotations-api")]
        if not jars[0].exists():
            raise unittest.SkipTest(f"{jars[0]} is missing")
        self.receiver(program("java"), "-XX:TieredStopAtLevel=1", "-cp",
                      ":".join(map(str, jars)), RECEIVERS / "Receiver.java",
                      tls=(key_store(self.folder), KEY_STORE_PASSWORD))

    def nginx(self):
        paths = "".join(f"{name}_temp_path {self.folder}/{name};" for name in
                        ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        self.run(self.port, program(ROOT / "build/tools/nginx"), "-e", "stderr",
                 "-p", self.folder, "-c", self.file("nginx.conf", f"""
            daemon off; pid nginx.pid; events {{}}
            http {{
              access_log off; {paths}
              upstream app {{ server 127.0.0.1:{self.backend()}; keepalive 8; }}
              server {{
                listen 127.0.0.1:{self.port} ssl http2;
                ssl_certificate {TLS_CERT}; ssl_certificate_key {TLS_KEY};
                location / {{
                  proxy_pass http://app; proxy_http_version 1.1;
                  proxy_set_header Connection "";
                }}
              }}
            }}"""))

    def haproxy(self, mode="http", server=""):
        pair = self.file("pair.pem", TLS_CERT.read_text() + TLS_KEY.read_text())
        self.run(self.port, program(ROOT / "build/tools/haproxy"), "-db", "-f",
                 self.file("haproxy.cfg", f"""
            global
              maxconn 400
            listen app
              mode {mode}
              timeout connect 30s
              timeout client 60s
              timeout server 60s
              bind 127.0.0.1:{self.port} ssl crt {pair} alpn h2,http/1.1
              server app {server or f"127.0.0.1:{self.backend()}"}\n"""))

    def caddy(self):
        self.run(self.port, program(DEBIAN / "bin/caddy"), "run", "--config",
                 self.file("Caddyfile", f"""{{
              admin off
              auto_https off
              ocsp_stapling off
              servers {{
                protocols h1 h2
              }}
            }}
            https://:{self.port} {{
              bind 127.0.0.1
              tls {TLS_CERT} {TLS_KEY}
              reverse_proxy 127.0.0.1:{self.backend()}
            }}\n"""))

    def lighttpd(self):
        self.run(self.port, program(DEBIAN / "sbin/lighttpd"), "-D", "-m",
                 DEBIAN / "lib/lighttpd", "-f", self.file("lighttpd.conf", f"""
            server.modules = ("mod_openssl", "mod_proxy")
            server.bind = "127.0.0.1"
            server.port = {self.port}
            server.document-root = "{self.folder}"
            server.upload-dirs = ("{self.folder}")
            ssl.engine = "enable"
            ssl.pemfile = "{TLS_CERT}"
            ssl.privkey = "{TLS_KEY}"
            proxy.server = ("" => (("host" => "127.0.0.1",
                                    "port" => {self.backend()})))\n"""))

    def varnish(self):
        """It has no TLS, so HAProxy decrypts and passes the bytes on."""
        port = free_port()
        self.run(port, program(DEBIAN / "sbin/varnishd"), "-F", "-j", "none",
                 "-T", "none", "-n", self.folder / "varnish",
                 "-a", f"127.0.0.1:{port},PROXY", "-p", "feature=+http2",
                 "-b", f"127.0.0.1:{self.backend()}",
                 LD_LIBRARY_PATH=":".join(map(str, DEBIAN.glob("lib/*-gnu"))))
        self.haproxy("tcp", f"127.0.0.1:{port} send-proxy-v2")
