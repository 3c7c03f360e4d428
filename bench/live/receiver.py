"""nginx as an HTTPS receiver that responds after 50 ms and logs arrivals."""
import json
from collections import Counter
from collections.abc import Callable
from typing import BinaryIO, NamedTuple

from .ledger import Ledger
from .processes import ROOT, Failure, Processes, find_file
from .profiles import Profile
from .workload import secret_of

CONFIG = r"""
load_module "%(module)s";
daemon off;
master_process off;
pid nginx.pid;
pcre_jit on;
events { worker_connections 16384; }
http {
  client_body_temp_path temp;
  proxy_temp_path temp;
  fastcgi_temp_path temp;
  uwsgi_temp_path temp;
  scgi_temp_path temp;
  client_body_buffer_size 128k;
  keepalive_requests 100000000;
  keepalive_timeout %(idle)d;
  map $request_body $number { "~seq-(\d{9})" $1; }
  map $number $sampled { ~00$ 1; }
  map $number $outcome { ~[16]7$ @fail_once; default @succeed; }
  log_format arrival '$number $msec $request_time $status $connection '
    '$ssl_session_reused $uri $http_%(signature)s';
  log_format sample escape=json
    '["$number", "$server_protocol", "$http_webhook_id",'
    '"$http_webhook_timestamp", "$http_%(signature)s", "$request_body"]';
  access_log arrivals arrival buffer=256k flush=50ms if=$number;
  access_log samples sample if=$sampled;
  server {
    %(listen)s
    ssl_protocols TLSv1.2 TLSv1.3;
    ssl_certificate receiver.pem;
    ssl_certificate_key receiver.key;
    location / {
      echo_read_request_body;
      echo_sleep 0.05;
      %(respond)s;
    }
    location @succeed { return 204; }
    location @fail_once {
      root .;
      if (-f $document_root/failed/$number) { return 204; }
      # nginx keeps no state, but this log creates a file for each event.
      access_log failed/$number arrival;
      access_log arrivals arrival buffer=256k flush=50ms;
      return 503;
    }
  }
}
"""
# nginx rounds its clock down to milliseconds.
MEAN_ROUNDING = 0.0005


class Sample(NamedTuple):
    number: str
    protocol: str
    id: str
    timestamp: str
    signature: str
    body: str


def find_nginx() -> tuple[str, str]:
    return find_file("nginx", "nginx"), find_file(
        "ngx_http_echo_module.so", "libnginx-mod-http-echo",
        ROOT / "build/tools", "/usr/lib/nginx/modules")


def create_certificate(processes: Processes, name: str, *options: str) -> None:
    processes.run(["openssl", "req", "-x509", "-nodes", "-newkey", "ec",
                   "-pkeyopt", "ec_paramgen_curve:P-256", "-subj",
                   f"/CN={name}", "-keyout", f"{name}.key",
                   "-out", f"{name}.pem", *options])


def new_lines(log: BinaryIO) -> list[bytes]:
    *lines, partial = log.read().split(b"\n")
    log.seek(-len(partial), 1)
    return lines


class Receiver:
    def __init__(self, processes: Processes, profile: Profile,
                 signature_header: str,
                 sign: Callable[[Sample, str], str]) -> None:
        folder = processes.folder
        create_certificate(processes, "ca")
        create_certificate(processes, "receiver", "-CA", "ca.pem", "-CAkey",
                           "ca.key", "-addext", "subjectAltName=IP:127.0.0.1",
                           "-addext", "basicConstraints=CA:FALSE")
        nginx, module = find_nginx()
        (folder / "failed").mkdir()
        (folder / "nginx.conf").write_text(CONFIG % {
            "module": module, "idle": profile.idle_seconds,
            "listen": "\n".join(
                f"listen 127.0.0.1:{profile.port_of(origin)} ssl backlog=4096"
                + (" http2;" if profile.offers_http2(origin) else ";")
                for origin in range(profile.origins)),
            "respond": ("echo_exec $outcome" if profile.failures
                        else "echo_status 204"),
            "signature": signature_header.replace("-", "_")})
        processes.start("receiver", [nginx, "-e", "stderr", "-p", folder, "-c",
                                     "nginx.conf", "-g", "error_log stderr;"])
        processes.wait_for_port(profile.port_of(-1))
        self.arrivals = processes.enter_context(open(folder / "arrivals", "rb"))
        self.samples = processes.enter_context(open(folder / "samples", "rb"))
        self.profile, self.sign = profile, sign
        self.last_connection = 1  # That of wait_for_port.
        self.used_connections: set[bytes] = set()
        # Connections that were accepted, carried a request, and were resumed.
        self.connections: Counter[str] = Counter()
        self.verified: Counter[str] = Counter()  # By HTTP version.

    def read(self, ledger: Ledger) -> None:
        for line in new_lines(self.arrivals):
            (digits, ended, took, status, connection, reused, path,
             signature) = line.split(b" ", 7)
            number = int(digits)
            if (len(signature) < 2
                    or int(path[1:]) != self.profile.tenant_of(number)):
                raise Failure(f"event {number} arrived unsigned or at another "
                              f"tenant's endpoint: {line.decode()}")
            ledger.arrive(number, float(ended) - float(took) + MEAN_ROUNDING,
                          failed=status == b"503")
            if connection not in self.used_connections:
                self.count_connection(connection, reused == b"r")

    def count_connection(self, serial: bytes, resumed: bool) -> None:
        """Serial numbers also reveal connections that carry no request."""
        accepted = max(0, int(serial) - self.last_connection)
        self.last_connection += accepted
        self.used_connections.add(serial)
        self.connections.update(accepted=accepted, used=1, resumed=int(resumed))

    def verify_samples(self) -> None:
        for line in new_lines(self.samples):
            sample = Sample(*json.loads(line))
            secret = secret_of(self.profile.tenant_of(int(sample.number)))
            if sample.signature != self.sign(sample, secret):
                raise Failure(f"event {sample.number} has a wrong signature")
            self.verified[sample.protocol] += 1
