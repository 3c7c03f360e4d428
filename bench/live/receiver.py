"""nginx as an HTTPS receiver that responds after 50 ms and logs arrivals."""
import json
from collections import Counter
from collections.abc import Callable
from typing import BinaryIO, NamedTuple

from .ledger import Ledger
from .processes import ROOT, Failure, Processes, find_file
from .workload import TENANTS, secret_of

PORT = 18443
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
  map $request_body $number { "~seq-(\d{9})" $1; }
  map $number $sampled { ~00$ 1; }
  log_format arrival '$number $msec $request_time $uri $http_%(signature)s';
  log_format sample escape=json
    '["$number", "$server_protocol", "$http_webhook_id",'
    '"$http_webhook_timestamp", "$http_%(signature)s", "$request_body"]';
  access_log arrivals arrival buffer=256k flush=50ms if=$number;
  access_log samples sample if=$sampled;
  server {
    listen 127.0.0.1:%(port)d ssl http2 backlog=4096;
    ssl_protocols TLSv1.2 TLSv1.3;
    ssl_certificate receiver.pem;
    ssl_certificate_key receiver.key;
    location / {
      echo_read_request_body;
      echo_sleep 0.05;
      echo_status 204;
    }
  }
}
"""


class Sample(NamedTuple):
    number: str
    protocol: str
    id: str
    timestamp: str
    signature: str
    body: str


def url_of(tenant: int) -> str:
    return f"https://127.0.0.1:{PORT}/{tenant}"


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
    def __init__(self, processes: Processes, signature_header: str,
                 sign: Callable[[Sample, str], str]) -> None:
        folder = processes.folder
        create_certificate(processes, "ca")
        create_certificate(processes, "receiver", "-CA", "ca.pem", "-CAkey",
                           "ca.key", "-addext", "subjectAltName=IP:127.0.0.1",
                           "-addext", "basicConstraints=CA:FALSE")
        nginx, module = find_nginx()
        (folder / "nginx.conf").write_text(CONFIG % {
            "module": module, "port": PORT,
            "signature": signature_header.replace("-", "_")})
        processes.start("receiver", [nginx, "-e", "stderr", "-p", folder, "-c",
                                     "nginx.conf", "-g", "error_log stderr;"])
        processes.wait_for_port(PORT)
        self.arrivals = processes.enter_context(open(folder / "arrivals", "rb"))
        self.samples = processes.enter_context(open(folder / "samples", "rb"))
        self.sign = sign
        self.verified: Counter[str] = Counter()  # By HTTP version.

    def read(self, ledger: Ledger) -> None:
        for line in new_lines(self.arrivals):
            digits, ended, took, path, signature = line.split(b" ", 4)
            number = int(digits)
            if len(signature) < 2 or int(path[1:]) != number % TENANTS:
                raise Failure(f"event {number} arrived unsigned or at another "
                              f"tenant's endpoint: {line.decode()}")
            ledger.arrive(number, float(ended) - float(took))

    def verify_samples(self) -> None:
        for line in new_lines(self.samples):
            sample = Sample(*json.loads(line))
            secret = secret_of(int(sample.number) % TENANTS)
            if sample.signature != self.sign(sample, secret):
                raise Failure(f"event {sample.number} has a wrong signature")
            self.verified[sample.protocol] += 1
