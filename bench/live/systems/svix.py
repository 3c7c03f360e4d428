"""The open-source Svix server. A tenant is an application."""
from pathlib import Path

from .. import services
from ..workload import EVENT_TYPE, KEY, secret_of
from .base import System


class Svix(System):
    servers = {8071: []}
    settings = {
        "SVIX_LISTEN_ADDRESS": "127.0.0.1:8071",
        "SVIX_JWT_SECRET": System.token,
        "SVIX_DB_DSN": services.POSTGRES_URL,
        "SVIX_DB_POOL_MAX_SIZE": "20",
        "SVIX_REDIS_DSN": f"redis://127.0.0.1:{services.REDIS_PORT}",
        "SVIX_QUEUE_TYPE": "redis",
        "SVIX_CACHE_TYPE": "memory",
        "SVIX_ENVIRONMENT": "prod",
        "SVIX_WHITELABEL_HEADERS": "true",
        "SVIX_WHITELIST_SUBNETS": "[127.0.0.1/32]",
        "RUST_LOG": "error",
        "SSL_CERT_FILE": "ca.pem",
    }

    @staticmethod
    def check(binary: Path) -> None:
        services.find_redis()

    def install(self) -> None:
        services.start_redis(self.processes)
        self.run("migrate")
        self.token = self.run("jwt", "generate").split()[-1]

    def add_tenant(self, tenant: int, payload: object) -> bytes:
        app = self.call("POST", "/api/v1/app", {"name": f"t{tenant}"})["id"]
        self.call("POST", f"/api/v1/app/{app}/endpoint", {
            "url": self.profile.url_of(tenant), "secret": secret_of(tenant)})
        return self.request(f"/api/v1/app/{app}/msg?with_content=false",
                            {"eventType": EVENT_TYPE, "payload": payload},
                            f"Idempotency-Key: {KEY}")

    def unfinished(self) -> int:
        return services.redis_entries(self.processes, "*{queue}_svix_*")
