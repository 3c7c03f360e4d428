"""Outpost, with its API, delivery and log services in one process."""
import shutil
from pathlib import Path

from .. import services
from ..processes import Failure
from ..workload import EVENT_TYPE, KEY, secret_of
from .base import System


class Outpost(System):
    servers = {3333: ["serve"]}
    settings = {
        "DISABLE_TELEMETRY": "true",
        "API_KEY": System.token,
        "API_JWT_SECRET": System.token,
        "AES_ENCRYPTION_SECRET": System.token[:32],
        "POSTGRES_URL": services.POSTGRES_URL,
        "REDIS_PORT": str(services.REDIS_PORT),
        "RABBITMQ_SERVER_URL":
            f"amqp://guest:guest@127.0.0.1:{services.RABBITMQ_PORT}",
        "TOPICS": EVENT_TYPE,
        "DESTINATIONS_WEBHOOK_MODE": "standard",
        "PUBLISH_MAX_CONCURRENCY": "200",
        "DELIVERY_MAX_CONCURRENCY": "200",
        "LOG_MAX_CONCURRENCY": "200",
        "LOG_LEVEL": "error",
        "SSL_CERT_FILE": "ca.pem",
    }

    @staticmethod
    def check(binary: Path) -> None:
        server = binary.with_name("outpost-server")
        if binary == server or not shutil.which(server):
            raise Failure("--outpost takes the program outpost, and needs "
                          "outpost-server in the same directory")
        services.find_redis()
        services.find_rabbitmq()

    def install(self) -> None:
        services.start_redis(self.processes)
        services.start_rabbitmq(self.processes)
        self.run("migrate", "apply", "--yes")

    def add_tenant(self, tenant: int, payload: object) -> bytes:
        self.call("PUT", f"/api/v1/tenants/t{tenant}", {})
        self.call("POST", f"/api/v1/tenants/t{tenant}/destinations", {
            "type": "webhook", "topics": ["*"],
            "config": {"url": self.profile.url_of(tenant)},
            "credentials": {"secret": secret_of(tenant)}})
        return self.request("/api/v1/publish", {
            "tenant_id": f"t{tenant}", "topic": EVENT_TYPE, "id": KEY,
            "eligible_for_retry": True, "data": payload})

    def unfinished(self) -> int:
        return (services.rabbitmq_messages(self.processes)
                + services.redis_entries(self.processes, "*deliverymq-retry*"))
