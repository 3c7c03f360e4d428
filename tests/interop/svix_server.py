"""A real Svix server on loopback. POSTRIDER_SVIX_SERVER is its program."""

import os
import subprocess
import tempfile
import urllib.parse
from contextlib import contextmanager, suppress
from pathlib import Path

import harness
from ports import free_port

PROGRAM = os.environ.get("POSTRIDER_SVIX_SERVER", "")


@contextmanager
def svix_server(*organizations, **settings):
    """Yields a client for the server, its token, and one for each further
    organization. `{port}` in a setting is the server's."""
    with harness.database() as db, tempfile.TemporaryDirectory() as folder:
        client = harness.Client(free_port())
        parts = urllib.parse.urlsplit(db)
        options = {
            "cwd": folder,
            "env": {
                "SVIX_LISTEN_ADDRESS": f"127.0.0.1:{client.port}",
                "SVIX_DB_DSN": parts._replace(
                    netloc=parts.netloc or "localhost"
                ).geturl(),
                "SVIX_DB_POOL_MAX_SIZE": "10",
                "SVIX_JWT_SECRET": "test-only-" * 4,
                "SVIX_QUEUE_TYPE": "memory",
                "SVIX_CACHE_TYPE": "memory",
                "SVIX_WHITELIST_SUBNETS": "[127.0.0.1/32]",
                "SVIX_LOG_LEVEL": "info",
                **{
                    name: value.format(port=client.port)
                    for name, value in settings.items()
                },
            },
        }
        token, *others = (
            subprocess.check_output(
                [PROGRAM, "jwt", "generate", *name.split()],
                text=True,
                **options,
            ).split()[-1]
            for name in ("", *organizations)
        )
        log = Path(folder, "log")
        with log.open("w") as output, subprocess.Popen(
            [PROGRAM, "--run-migrations"],
            stdout=output,
            stderr=output,
            **options,
        ) as process:

            def is_ready():
                assert process.poll() is None, log.read_text()
                with suppress(ConnectionError):
                    return (
                        client.request("GET", "/api/v1/app", key=token).status
                        == 200
                    )

            try:
                assert harness.poll(is_ready), log.read_text()
                yield client, token, *others
            finally:
                process.kill()
