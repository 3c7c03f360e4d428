# shellcheck shell=bash
# Sourced by bench/compare. Starts the peers' servers on loopback, with their
# files in the current directory, and exports ports and pids for drive.mjs.
export PEERS_PGPORT=${PEERS_PGPORT:-15432}
export PEERS_REDISPORT=${PEERS_REDISPORT:-16379}
export PEERS_SINKPORT=${PEERS_SINKPORT:-18080}
export PEERS_PG_PID='' PEERS_REDIS_PID='' PEERS_SINK_PID=''

postgres_tool() {
  local as=()
  if [ "$(id -u)" = 0 ]; then as=(runuser -u postgres --); fi
  "${as[@]}" "$(pg_config --bindir)/$1" -D pg "${@:2}" >/dev/null
}

start_postgres() {
  mkdir pg
  if [ "$(id -u)" = 0 ]; then chown postgres pg; fi
  postgres_tool initdb -U postgres -A trust -E UTF8 --locale=C
  cat >>pg/postgresql.conf <<END
port = $PEERS_PGPORT
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
max_connections = 200
# As in node/embedded/embedded_postgres.cpp.
shared_buffers = 512MB
max_wal_size = 4GB
checkpoint_timeout = 15min
wal_compression = lz4
random_page_cost = 1.1
effective_io_concurrency = 200
END
  postgres_tool pg_ctl -w -l pg/log start
  PEERS_PG_PID=$(head -n 1 pg/postmaster.pid)
}

stop_postgres() {
  if [ -f pg/postmaster.pid ]; then postgres_tool pg_ctl -m immediate stop; fi
}

start_services() {
  g++ -O2 -std=c++23 sink.cpp -o sink
  ./sink "$PEERS_SINKPORT" &
  PEERS_SINK_PID=$!
  start_postgres
  kill -0 "$PEERS_SINK_PID" # It has exited if its port was taken.
}

stop_services() {
  if [ -n "$PEERS_SINK_PID" ]; then kill "$PEERS_SINK_PID" || true; fi
  if [ -n "$PEERS_PG_PID" ]; then stop_postgres; fi
}

with_redis() ( # APPENDFSYNC COMMAND...
  rm -rf redis && mkdir redis
  redis-server --port "$PEERS_REDISPORT" --bind 127.0.0.1 --dir redis --save '' \
    --appendonly yes --appendfsync "$1" >redis/log &
  PEERS_REDIS_PID=$!
  trap 'kill "$PEERS_REDIS_PID"; wait' EXIT
  until grep -qs 'Ready to accept' redis/log; do
    kill -0 "$PEERS_REDIS_PID" || return
    sleep 0.1
  done
  "${@:2}"
)
