"""PostgreSQL, Redis and RabbitMQ. The network namespace keeps ports free."""
from .processes import ROOT, Processes, find_file

POSTGRES_URL = "postgres://postgres@127.0.0.1:15432/postgres?sslmode=disable"
REDIS_PORT = 6379
RABBITMQ_PORT = 5672


def start_postgres(processes: Processes) -> None:
    def call(function: str) -> None:
        processes.run(["bash", "-ec", f'source "$0"; {function}',
                       ROOT / "bench/peers/services.sh"])

    # Stopping fails if initdb was interrupted.
    processes.callback(call, "stop_postgres || true")
    call("start_postgres")
    pid_file = processes.folder / "pg/postmaster.pid"
    processes.daemons["PostgreSQL"] = int(pid_file.read_text().split()[0])


def sql(processes: Processes, query: str) -> str:
    return processes.run(["psql", "-XAtc", query, POSTGRES_URL])


def commits(processes: Processes) -> int:
    """A running count of the transactions that wrote something."""
    # The slot keeps the WAL from being recycled.
    sql(processes, """
        select pg_create_physical_replication_slot('bench', true)
        where not exists (select from pg_replication_slots);
        create extension if not exists pg_walinspect""")
    return int(sql(processes, """
        select sum(count) from pg_replication_slots,
          pg_get_wal_stats(restart_lsn, pg_current_wal_flush_lsn(), true)
        where "resource_manager/record_type" = 'Transaction/COMMIT'"""))


def find_redis() -> str:
    return find_file("redis-server", "redis-server")


def start_redis(processes: Processes) -> None:
    processes.start("Redis", [
        find_redis(), "--port", str(REDIS_PORT), "--bind", "127.0.0.1",
        "--save", "", "--appendonly", "yes", "--appendfsync", "everysec"])
    processes.wait_for_port(REDIS_PORT)


def redis_entries(processes: Processes, *patterns: str) -> int:
    """The total length of the matching lists, sorted sets and streams."""
    script = """
        local length, total = {list='llen', zset='zcard', stream='xlen'}, 0
        for _, pattern in ipairs(ARGV) do
          for _, key in ipairs(redis.call('keys', pattern)) do
            local command = length[redis.call('type', key).ok]
            if command then total = total + redis.call(command, key) end
          end
        end
        return total"""
    return int(processes.run(["redis-cli", "-p", str(REDIS_PORT), "eval",
                              script, "0", *patterns]))


def find_rabbitmq(program: str = "rabbitmq-server") -> str:
    # Debian's wrappers on PATH switch to the system's user and directories.
    return find_file(program, "rabbitmq-server",
                     ROOT / "build/tools/rabbitmq/bin", "/usr/lib/rabbitmq/bin")


def rabbitmq_settings(processes: Processes) -> dict[str, str]:
    files = {"CONF_ENV_FILE": "none", "CONFIG_FILE": "rabbitmq.conf",
             "ENABLED_PLUGINS_FILE": "plugins", "MNESIA_BASE": "rabbitmq",
             "LOG_BASE": "rabbitmq"}
    return {f"RABBITMQ_{name}": str(processes.folder / file)
            for name, file in files.items()} | {
        "RABBITMQ_NODENAME": "bench@localhost",
        # Busy waiting would take CPU time from the server.
        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS":
            "+sbwt none +sbwtdcpu none +sbwtdio none"}


def start_rabbitmq(processes: Processes) -> None:
    (processes.folder / "plugins").write_text("[].\n")
    (processes.folder / "rabbitmq.conf").write_text(
        f"listeners.tcp.1 = 127.0.0.1:{RABBITMQ_PORT}\n")
    processes.start("RabbitMQ epmd", ["epmd", "-address", "127.0.0.1"])
    processes.wait_for_port(4369)
    processes.start("RabbitMQ", [find_rabbitmq()], rabbitmq_settings(processes))
    processes.wait_for_port(RABBITMQ_PORT)


def rabbitmq_messages(processes: Processes) -> int:
    counts = processes.run(
        [find_rabbitmq("rabbitmqctl"), "--silent", "list_queues", "messages"],
        rabbitmq_settings(processes))
    return sum(map(int, counts.split()))
