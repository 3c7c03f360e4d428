#!/usr/bin/python3
"""Private Apache Kafka brokers on loopback.

As a program, runs a command with the broker's address as its last argument.
"""
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/support"))
from ports import free_ports  # noqa: E402

JARS = ROOT / "build/tools/interop/kafka"
JAVA = ["java", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
        "-cp", f"{JARS}/*"]
LOGIN = "org.apache.kafka.common.security"
SASL = {
    "plain": 'plain.PlainLoginModule required user_relay="s3cret"',
    "scram-sha-256": "scram.ScramLoginModule required",
    "scram-sha-512": "scram.ScramLoginModule required",
    # Kafka's default validator takes unsigned JWTs, and checks their expiry.
    "oauthbearer": "oauthbearer.OAuthBearerLoginModule required "
                   'unsecuredLoginStringClaim_sub="broker"'}
KEY_STORE_PASSWORD = "test-only"


def key_store(folder: Path) -> Path:
    """The tests' certificate for Java, whose PEM readers reject its key."""
    pair = ROOT / "tests/compatibility/release/test-only-tls"
    subprocess.run(["openssl", "pkcs12", "-export", "-in", f"{pair}.crt",
                    "-inkey", f"{pair}.key", "-out", folder / "pair.p12",
                    "-passout", f"pass:{KEY_STORE_PASSWORD}"], check=True)
    return folder / "pair.p12"


class Kafka:
    """`sasl_address` needs a login, and `tls_address` a login over TLS."""

    def __init__(self, folder: Path, settings: str, voters: list[int],
                 number: int = 0) -> None:
        self.address, self.sasl_address, self.tls_address = (
            f"127.0.0.1:{port}" for port in free_ports(3))
        self.output = folder / "output"
        self.file = folder / "server.properties"
        quorum = ",".join(f"{n}@127.0.0.1:{port}"
                          for n, port in enumerate(voters))
        logins = "\n".join(
            f"listener.name.{listener}.{name}.sasl.jaas.config={LOGIN}.{rule};"
            for name, rule in SASL.items()
            for listener in ("sasl_plaintext", "sasl_ssl"))
        self.file.write_text(f"""
process.roles=broker,controller
node.id={number}
controller.quorum.voters={quorum}
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://{self.address},SASL_PLAINTEXT://{self.sasl_address},\
SASL_SSL://{self.tls_address},CONTROLLER://127.0.0.1:{voters[number]}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,\
SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
ssl.keystore.type=PKCS12
ssl.keystore.location={key_store(folder)}
ssl.keystore.password={KEY_STORE_PASSWORD}
sasl.enabled.mechanisms={",".join(SASL).upper()}
{logins}
connections.max.reauth.ms=3600000
log.dirs={folder}/data
log.cleaner.dedupe.buffer.size=2097152
offsets.topic.num.partitions=1
offsets.topic.replication.factor={len(voters)}
group.initial.rebalance.delay.ms=0
{settings}
""")
        subprocess.run([*JAVA, "kafka.tools.StorageTool", "format", "-c",
                        self.file, "-t", "cG9zdHJpZGVyLXRlc3RzMQ",
                        *(f"--add-scram=SCRAM-SHA-{bits}=[name={user},"
                          "password=s3cret]" for bits in (256, 512)
                          for user in ("relay", f"only-SCRAM-SHA-{bits}"))],
                       capture_output=True, timeout=120, check=True)

    def start(self) -> None:
        self.launch()
        self.wait_until_ready()

    def launch(self) -> None:
        with self.output.open("w") as file:
            self.process = subprocess.Popen([*JAVA, "kafka.Kafka", self.file],
                                            stdout=file, stderr=file)

    def wait_until_ready(self) -> None:
        deadline = time.monotonic() + 120
        while subprocess.run(["kcat", "-L", "-m", "1", "-b", self.address],
                             capture_output=True, check=False).returncode:
            assert self.process.poll() is None, self.output.read_text()
            assert time.monotonic() < deadline, self.output.read_text()
            time.sleep(0.2)

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()


def require_kafka() -> None:
    if not (shutil.which("java") and any(JARS.glob("kafka_*.jar"))):
        print("skipped: needs Java 25 and build/tools/interop/kafka, "
              "which tests/run --interop installs if Maven is present")
        sys.exit(77)


@contextmanager
def kafka(partitions: int, settings: str = "") -> Iterator[Kafka]:
    """One broker, which creates topics on demand."""
    with tempfile.TemporaryDirectory() as folder:
        server = Kafka(Path(folder), f"num.partitions={partitions}\n{settings}",
                       free_ports(1))
        try:
            server.start()
            yield server
        finally:
            server.kill()


@contextmanager
def kafka_cluster() -> Iterator[list[Kafka]]:
    """Three brokers, at the index of their id."""
    voters = free_ports(3)
    with ExitStack() as stack:
        folders = [Path(stack.enter_context(tempfile.TemporaryDirectory()))
                   for _ in voters]
        brokers = [Kafka(folder, "auto.create.topics.enable=false", voters, n)
                   for n, folder in enumerate(folders)]
        for broker in brokers:
            broker.launch()
            stack.callback(broker.kill)
        for broker in brokers:
            broker.wait_until_ready()
        yield brokers


if __name__ == "__main__":
    require_kafka()
    with kafka(8) as broker:
        sys.exit(subprocess.call([*sys.argv[1:], broker.address]))
