# shellcheck shell=bash
# shellcheck disable=SC2154 # set in options.sh
# The steps of tests/run. Logs, results and times go to build/results.

results=$PWD/build/results
background=

begin_run() {
  rm -rf "$results"
  mkdir -p "$results"
}

# stage NAME COMMAND...: announces and times the command. A failure ends the
# run; a failed test does so only with --fail-fast.
stage() {
  local began=$SECONDS
  echo "== $1"
  "${@:2}"
  printf '%5d s  %s\n' $((SECONDS - began)) "$1${stage_note-}" >>"$results/times"
  if [ -n "${fail_fast-}" ] && [ -z "${stage_note-}" ] &&
    [ -e "$results/some-failed" ]; then
    finish
  fi
}

# configure PRESET [OPTION...]
configure() {
  local log=$results/configure-$1.log
  cmake --preset "$@" >"$log" 2>&1 || {
    tail -n 20 "$log" >&2
    return 1
  }
}

# metered ACCOUNT COMMAND...: adds the command's CPU time, and what the shared
# PostgreSQL spends meanwhile on tests, to a line of the summary.
metered() (
  local before=0 after=0 status=0
  [ "$1" = builds ] || before=$(postgres_cpu_seconds)
  "${@:2}" || status=$?
  [ "$1" = builds ] || after=$(postgres_cpu_seconds)
  times >"$results/times-$BASHPID"
  awk -F '[ms ]+' -v account="$1" -v server=$((after - before)) \
    'END { print account, 60 * ($1 + $3) + $2 + $4 + server }' \
    "$results/times-$BASHPID" >>"$results/cpu"
  return "$status"
)

# Compilers and clang-tidy run faster with jemalloc and huge pages.
with_jemalloc() {
  LD_PRELOAD=libjemalloc.so.2 MALLOC_CONF=thp:always "$@"
}

# compile PRESET [TARGET...]
compile() {
  NINJA_STATUS='  [%f/%t] ' metered builds with_jemalloc \
    ninja -C "build/$1" -j "$(nproc)" "${@:2}"
}

# Prints a regular expression that matches each of the words.
any_of() {
  local IFS='|'
  echo "($*)"
}

# run_tests SUITE PRESET LABEL JOBS [OPTION...]: `finish` reports the failed tests.
run_tests() {
  local report no_tests=error
  report=$(mktemp "$results/$1.XXXX.xml" --dry-run)
  if [ -n "${filter-}" ]; then no_tests=ignore; fi
  if ! metered "$1" /usr/bin/python3 "${BASH_SOURCE%/*}/adopt_orphans.py" \
    ctest --test-dir "build/$2" -L "^$3\$" ${filter:+-R "$filter"} \
    -j "$4" --no-tests="$no_tests" ${fail_fast:+--stop-on-failure} "${@:5}" \
    --output-on-failure --output-junit "$report" --no-label-summary \
    --test-output-size-passed 10000000 --test-output-size-failed 10000000 2>&1 |
    sed -uE '/^( *Start +[0-9]+:|Internal ctest|Test project|No tests were)/d; s/ \.{4,}/ /'
  then
    touch "$results/some-failed"
    grep -qs 'status="fail"' "$report" || echo "ctest -L $3" >>"$results/failed"
  fi
}

# check NAME COMMAND...: counts the command as one test.
check() {
  if "${@:2}"; then
    echo "$1" >>"$results/passed"
  else
    echo "$1" >>"$results/failed"
    touch "$results/some-failed"
  fi
}

# skip_check NAME REASON: counts as one skipped test.
skip_check() {
  echo "$1: $2" | tee -a "$results/skipped"
}

# Runs the command in its own process group, on idle CPU time only.
in_background() {
  : >"$results/background.log"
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
  tail -n +1 -s 0.2 -f --pid "$background" "$results/background.log"
  wait "$background" || status=$?
  background=
  return "$status"
}

stop_background() {
  if [ -n "$background" ]; then kill -- "-$background" 2>/dev/null || true; fi
}

finish() {
  local status=0
  echo "== slowest tests"
  /usr/bin/python3 tests/runner/slowest.py "$results"
  echo "== summary"
  cat "$results/times"
  printf '%5d s  total\n' "$SECONDS"
  /usr/bin/python3 tests/runner/report.py "$results" "${left_out[@]}" || status=$?
  printf '%s\n' "$mode" "$(<"$results/failed-filter")" "${suites[*]}" >"$last_failures"
  exit "$status"
}
