# shellcheck shell=bash
# The PostgreSQL cluster that the tests share, named by POSTRIDER_TEST_PG.

cluster=
server=

find_postgres() {
  postgres_bin=$(find /usr/lib/postgresql -mindepth 2 -maxdepth 2 -name bin |
    sort -V | tail -n 1)
}

# Prints a new folder that the server's account owns.
cluster_folder() {
  local place=${TMPDIR:-/tmp} room folder
  # The tests create hundreds of databases, which is faster in memory.
  room=$(df --output=avail -k /dev/shm 2>/dev/null | tail -n 1) || true
  if [ "${room:-0}" -gt 6000000 ]; then place=/dev/shm; fi
  folder=$(mktemp -d "$place/postrider-tests-XXXXXX")
  if [ "$(id -u)" = 0 ]; then chown postgres: "$folder"; fi
  echo "$folder"
}

# These, and preloading PL/pgSQL, make each connection cheaper to start.
server_environment=(LD_BIND_NOW=1 MALLOC_TOP_PAD_=4000000
  MALLOC_TRIM_THRESHOLD_=64000000 MALLOC_MMAP_THRESHOLD_=16000000)

start_postgres() {
  local as_postgres=()
  cluster=$(cluster_folder)
  if [ "$(id -u)" = 0 ]; then as_postgres=(runuser -u postgres --); fi
  (cd "$cluster" && "${as_postgres[@]}" "$postgres_bin/initdb" --pgdata data \
    --username postgres --auth trust --encoding UTF8 --locale C.UTF-8 \
    --no-sync >initdb.log)
  # In its own session, so that Ctrl-C ends the tests before the server.
  (cd "$cluster" && exec setsid "${as_postgres[@]}" env "${server_environment[@]}" \
    "$postgres_bin/postgres" \
    -D data -k "$cluster" -c listen_addresses= -c shared_buffers=256MB \
    -c shared_preload_libraries=plpgsql \
    -c max_connections=$((200 * $(nproc)))) >"$cluster/server.log" 2>&1 &
  server=$!
  export POSTRIDER_TEST_PG="postgresql:///postgres?host=$cluster&user=postgres"
  for _ in $(seq 600); do
    if grep -qs '^ready' "$cluster/data/postmaster.pid"; then return; fi
    sleep 0.1
  done
  cat "$cluster/server.log" >&2
  echo "tests/run: PostgreSQL did not start" >&2
  return 1
}

# The CPU time of the server and of all its processes, running or not.
postgres_cpu_seconds() {
  local postmaster
  postmaster=$(head -n 1 "$cluster/data/postmaster.pid" 2>/dev/null) || postmaster=none
  # A process may end between the listing and the read.
  { cat /proc/[0-9]*/stat 2>/dev/null || true; } |
    awk -v server="$postmaster" -v tick="$(getconf CLK_TCK)" '
      $1 == server || $4 == server { ticks += $14 + $15 + $16 + $17 }
      END { print int(ticks / tick) }'
}

stop_postgres() {
  local postmaster
  if [ -n "$server" ]; then
    postmaster=$(head -n 1 "$cluster/data/postmaster.pid" 2>/dev/null || true)
    kill -INT "${postmaster:-$server}" 2>/dev/null || true
    wait "$server" || true
  fi
  if [ -n "$cluster" ]; then rm -rf "$cluster"; fi
}
