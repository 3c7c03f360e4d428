"""What the comparison needs from a webhook server."""
import base64
import hmac
import json
from abc import ABC, abstractmethod
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from typing import Any

from ..processes import Failure, Processes
from ..profiles import Profile
from ..receiver import Sample
from ..workload import compact


class System(ABC):
    # The arguments of each server process, by the port that it listens on.
    # The first one serves the API.
    servers: dict[int, list[str]]
    settings: dict[str, str]
    signature_header = "webhook-signature"
    token = "bench-0123456789abcdef0123456789abcdef"

    def __init__(self, binary: Path, processes: Processes,
                 profile: Profile) -> None:
        self.binary, self.processes, self.profile = binary, processes, profile
        self.port = next(iter(self.servers))

    @staticmethod
    def check(binary: Path) -> None:
        """Fails if another program that the system needs is missing."""

    @abstractmethod
    def install(self) -> None:
        """Starts the services other than PostgreSQL and creates the schema."""

    def prepare(self) -> None:
        """Creates what the tenants share, once the server listens."""

    @abstractmethod
    def add_tenant(self, tenant: int, payload: object) -> bytes:
        """Creates it and its endpoint. Returns its request to publish."""

    @abstractmethod
    def unfinished(self) -> int:
        """At least the number of events that it stores as not delivered."""

    def publish_by_sql(self, number: int) -> float | None:
        """The time just before the commit, or None if it cannot do that."""
        return None

    @staticmethod
    def sign(sample: Sample, secret: str) -> str:
        key = base64.b64decode(secret.removeprefix("whsec_"))
        content = f"{sample.id}.{sample.timestamp}.{sample.body}".encode()
        digest = hmac.digest(key, content, "sha256")
        return "v1," + base64.b64encode(digest).decode()

    def run(self, *arguments: str) -> str:
        return self.processes.run([self.binary, *arguments], self.settings)

    def start(self) -> None:
        for port, arguments in self.servers.items():
            self.processes.start(f"server {port}", [self.binary, *arguments],
                                 self.settings)
            self.processes.wait_for_port(port)

    def kill(self) -> None:
        for port in reversed(self.servers):
            self.processes.kill(f"server {port}")

    def call(self, method: str, path: str, body: object = None) -> Any:
        with closing(HTTPConnection("127.0.0.1", self.port, 60)) as api:
            api.request(method, path, None if body is None else compact(body),
                        {"Authorization": f"Bearer {self.token}",
                         "Content-Type": "application/json"})
            response = api.getresponse()
            text = response.read().decode()
        if response.status >= 300:
            raise Failure(f"{method} {path} returned {response.status}: {text}")
        return json.loads(text)

    def request(self, path: str, body: object, *headers: str) -> bytes:
        text = compact(body)
        return "\r\n".join([
            f"POST {path} HTTP/1.1", f"Host: 127.0.0.1:{self.port}",
            f"Authorization: Bearer {self.token}",
            "Content-Type: application/json", f"Content-Length: {len(text)}",
            *headers, "", text]).encode()
