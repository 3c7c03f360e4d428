#!/usr/bin/python3
"""A private Apache Kafka broker on loopback.

As a program, runs a command with the broker's address as its last argument.
"""
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/support"))
from ports import free_ports  # noqa: E402

JARS = ROOT / "build/tools/interop/kafka"
JAVA = ["java", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
        "-cp", f"{JARS}/*"]


class Kafka:
    """Creates topics on demand. `sasl_address` needs a login."""

    def __init__(self, folder: Path, partitions: int) -> None:
        self.address, self.sasl_address, controller = (
            f"127.0.0.1:{port}" for port in free_ports(3))
        self.output = folder / "output"
        self.file = folder / "server.properties"
        self.file.write_text(f"""
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@{controller}
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://{self.address},SASL_PLAINTEXT://{self.sasl_address},\
CONTROLLER://{controller}
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,\
SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
sasl.enabled.mechanisms=PLAIN
listener.name.sasl_plaintext.plain.sasl.jaas.config=\
org.apache.kafka.common.security.plain.PlainLoginModule required \
user_relay="s3cret";
log.dirs={folder}/data
log.cleaner.dedupe.buffer.size=2097152
num.partitions={partitions}
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
group.initial.rebalance.delay.ms=0
""")
        subprocess.run([*JAVA, "kafka.tools.StorageTool", "format", "-c",
                        self.file,
                        "-t", "cG9zdHJpZGVyLXRlc3RzMQ"],
                       capture_output=True, timeout=120, check=True)

    def start(self) -> None:
        with self.output.open("w") as file:
            self.process = subprocess.Popen([*JAVA, "kafka.Kafka", self.file],
                                            stdout=file, stderr=file)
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
        print("skipped: needs Java 17 and build/tools/interop/kafka, "
              "which tests/run --interop installs if Maven is present")
        sys.exit(77)


@contextmanager
def kafka(partitions: int) -> Iterator[Kafka]:
    with tempfile.TemporaryDirectory() as folder:
        server = Kafka(Path(folder), partitions)
        try:
            server.start()
            yield server
        finally:
            server.kill()


if __name__ == "__main__":
    require_kafka()
    with kafka(8) as broker:
        sys.exit(subprocess.call([*sys.argv[1:], broker.address]))
