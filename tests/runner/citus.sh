# shellcheck shell=bash
# The Citus cluster of tests/run --citus: a coordinator and two workers on
# loopback. Each has the template `distributed`, which the tests copy.

citus_folder=
citus_pids=()

require_citus() {
  local share=/usr/share/postgresql
  find_postgres 2>/dev/null || true
  if [ -n "$postgres_bin" ]; then share=$("$postgres_bin/pg_config" --sharedir); fi
  [ ! -f "$share/extension/citus.control" ] || return 0
  echo "tests/run: --citus needs the Citus extension, which is not installed:" \
    "$share/extension has no citus.control. No test was run." >&2
  exit 3
}

# citus_sql PORT DATABASE STATEMENT
citus_sql() {
  "$postgres_bin/psql" -XqAt -h 127.0.0.1 -p "$1" -U postgres -d "$2" -c "$3" >/dev/null
}

start_citus_server() {
  local port=$1 as_postgres=()
  if [ "$(id -u)" = 0 ]; then as_postgres=(runuser -u postgres --); fi
  (cd "$citus_folder" && "${as_postgres[@]}" "$postgres_bin/initdb" --pgdata "$port" \
    --username postgres --auth trust --encoding UTF8 --locale C.UTF-8 \
    --no-sync >initdb.log)
  sed "s/PORT/$port/" tests/support/citus.conf >>"$citus_folder/$port/postgresql.conf"
  # shellcheck disable=SC2154 # set in postgres.sh
  (cd "$citus_folder" && "${as_postgres[@]}" env "${server_environment[@]}" \
    "$postgres_bin/pg_ctl" -s -D "$port" -l "$port.log" \
    -o "-k $citus_folder -c shared_preload_libraries=citus,plpgsql" start) || {
    cat "$citus_folder/$port.log" >&2
    return 1
  }
  citus_pids+=("$(head -n 1 "$citus_folder/$port/postmaster.pid")")
  citus_sql "$port" postgres "create database original"
  citus_sql "$port" original "create extension citus"
}

# start_citus BINARY
start_citus() {
  local port ports workers=()
  citus_folder=$(cluster_folder)
  read -ra ports < <(cd tests/support && /usr/bin/python3 -B -c \
    'from ports import free_ports; print(*free_ports(3))')
  for port in "${ports[@]}"; do start_citus_server "$port"; done
  citus_sql "${ports[0]}" original "select citus_set_coordinator_host('127.0.0.1', ${ports[0]})"
  for port in "${ports[@]:1}"; do
    citus_sql "${ports[0]}" original "select citus_add_node('127.0.0.1', $port)"
    workers+=("postgresql:///postgres?host=127.0.0.1&port=$port&user=postgres")
  done
  export POSTRIDER_TEST_PG="postgresql:///postgres?host=127.0.0.1&port=${ports[0]}&user=postgres"
  export POSTRIDER_TEST_CITUS_WORKERS="${workers[*]}"
  POSTRIDER_STORAGE__URL="$POSTRIDER_TEST_PG&dbname=original" \
    env -u POSTRIDER_TEST_PG -u POSTRIDER_TEST_CITUS_WORKERS "$1" migrate distribute --shards 4
  # Citus keeps a connection to a database once it is used, and so to no copy.
  for port in "${ports[@]}"; do
    citus_sql "$port" postgres "select pg_terminate_backend(pid) from pg_stat_activity
      where datname = 'original' and backend_type = 'client backend'"
    citus_sql "$port" postgres "create database distributed template original"
    citus_sql "$port" postgres "drop database original with (force)"
  done
}

# The regular expression for the lines of citus_tests.txt that have this sign.
listed_for_citus() {
  sed -n "s/^[$1] //p" tests/runner/citus_tests.txt | xargs | sed 's/[.]/[.]/g; s/ /|/g'
}

# With half the usual job slots, since each test keeps three servers busy.
run_tests_on_citus() {
  local filter=${filter:-"^($(listed_for_citus +))"} excluded label
  excluded="^($(listed_for_citus -))"
  for label in script "(e2e|faults)" pg; do
    run_tests ordinary release "$label" $((3 * $(nproc))) -E "$excluded"
  done
}

stop_citus() {
  local pid
  for pid in "${citus_pids[@]}"; do
    kill -QUIT "$pid" 2>/dev/null || true
    timeout 30 tail --pid "$pid" -f /dev/null || true
  done
  if [ -n "$citus_folder" ]; then rm -rf "$citus_folder"; fi
}
