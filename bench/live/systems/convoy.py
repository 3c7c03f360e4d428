"""Convoy without a licence key. A tenant is an endpoint of one project."""
import hmac
import json
from pathlib import Path

from .. import services
from ..receiver import Sample
from ..workload import EVENT_TYPE, KEY, secret_of
from .base import System


class Convoy(System):
    servers = {5005: ["server"], 5008: ["agent"]}
    signature_header = "x-convoy-signature"
    settings = {
        "CONVOY_ANALYTICS_ENABLED": "false",
        # These two default to the vendor's service.
        "CONVOY_BILLING_URL": "http://127.0.0.1:1",
        "CONVOY_LICENSE_SERVICE_HOST": "http://127.0.0.1:1",
        "CONVOY_JWT_SECRET": System.token,
        "CONVOY_JWT_REFRESH_SECRET": System.token[::-1],
        "CONVOY_DB_DSN": services.POSTGRES_URL,
        "CONVOY_DB_MAX_OPEN_CONN": "50",
        "CONVOY_REDIS_HOST": "127.0.0.1",
        "CONVOY_REDIS_PORT": str(services.REDIS_PORT),
        "CONVOY_LOGGER_LEVEL": "error",
        "SSL_CERT_FILE": "ca.pem",
    }

    @staticmethod
    def check(binary: Path) -> None:
        services.find_redis()

    @staticmethod
    def sign(sample: Sample, secret: str) -> str:
        content = sample.body.encode()
        return hmac.digest(secret.encode(), content, "sha256").hex()

    def install(self) -> None:
        services.start_redis(self.processes)
        self.run("migrate", "up")
        output = self.run("bootstrap", "--email", "bench@example.com",
                          "--with-api-key", "--format", "json")
        user, _ = json.JSONDecoder().raw_decode(output, output.index("{\n"))
        self.token, self.organisation = user["api_key"], user["organisation_id"]

    def prepare(self) -> None:
        created = self.call(
            "POST", f"/api/v1/projects?orgID={self.organisation}",
            {"name": "bench", "type": "outgoing"})["data"]
        self.token = created["api_key"]["key"]
        self.project = f"/api/v1/projects/{created['project']['uid']}"

    def add_tenant(self, tenant: int, payload: object) -> bytes:
        name = f"t{tenant}"
        endpoint = self.call("POST", f"{self.project}/endpoints", {
            "name": name, "owner_id": name,
            "url": self.profile.url_of(tenant), "secret": secret_of(tenant),
            "advanced_signatures": False})["data"]["uid"]
        self.call("POST", f"{self.project}/subscriptions",
                  {"name": name, "endpoint_id": endpoint})
        return self.request(f"{self.project}/events", {
            "endpoint_id": endpoint, "event_type": EVENT_TYPE,
            "idempotency_key": KEY, "data": payload})

    def unfinished(self) -> int:
        queued = services.redis_entries(self.processes, "asynq:{*Event*}:*")
        return queued + int(services.sql(self.processes, """
            select count(*) from convoy.event_deliveries
            where status <> 'Success'"""))
