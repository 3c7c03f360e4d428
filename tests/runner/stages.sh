# shellcheck shell=bash
# The steps of tests/run. Logs, results and times go to build/results.

results=$PWD/build/results
background=

begin_run() {
  rm -rf "$results"
  mkdir -p "$results"
}

# stage NAME COMMAND...: announces and times the command. A failure ends the run.
stage() {
  local began=$SECONDS
  echo "== $1"
  "${@:2}"
  printf '%5d s  %s\n' $((SECONDS - began)) "$1${stage_note-}" >>"$results/times"
}

# configure PRESET [OPTION...]
configure() {
  local log=$results/configure-$1.log
  cmake --preset "$@" >"$log" 2>&1 || {
    tail -n 20 "$log" >&2
    return 1
  }
}

# Compilers and clang-tidy run faster with jemalloc and huge pages.
with_jemalloc() {
  LD_PRELOAD=libjemalloc.so.2 MALLOC_CONF=thp:always "$@"
}

# compile PRESET [TARGET...]
compile() {
  NINJA_STATUS='  [%f/%t] ' with_jemalloc ninja -C "build/$1" -j "$(nproc)" "${@:2}"
}

# run_tests PRESET LABEL JOBS [OPTION...]: failed tests are reported by `finish`.
run_tests() {
  local report=$results/${2//[^a-z0-9-]/}.xml no_tests=error
  if [ -n "${filter-}" ]; then no_tests=ignore; fi
  if ! ctest --test-dir "build/$1" -L "^$2\$" ${filter:+-R "$filter"} -j "$3" "${@:4}" \
    --no-tests="$no_tests" --output-on-failure --output-junit "$report" \
    --test-output-size-passed 10000000 --test-output-size-failed 10000000 2>&1 |
    sed -uE '/^ *Start +[0-9]+:/d; s/ \.{4,}/ /'; then
    grep -qs 'status="fail"' "$report" || echo "ctest -L $2" >>"$results/failed"
  fi
}

# check NAME COMMAND...: counts the command as one test.
check() {
  if "${@:2}"; then
    echo "$1" >>"$results/passed"
  else
    echo "$1" >>"$results/failed"
  fi
}

# Runs the command in its own process group, on idle CPU time only.
in_background() {
  set -m
  (
    stage_note=" (in the background)"
    chrt --idle --pid 0 "$BASHPID" || renice -n 19 -p "$BASHPID"
    "$@"
  ) </dev/null >"$results/background.log" 2>&1 &
  background=$!
  set +m
}

wait_for_background() {
  local status=0
  [ -n "$background" ] || return 0
  wait "$background" || status=$?
  background=
  cat "$results/background.log"
  return "$status"
}

stop_background() {
  if [ -n "$background" ]; then kill -- "-$background" 2>/dev/null || true; fi
}

finish() {
  echo "== summary"
  cat "$results/times"
  printf '%5d s  total\n' "$SECONDS"
  /usr/bin/python3 tests/runner/report.py "$results"
  exit
}
