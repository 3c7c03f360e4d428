# shellcheck shell=bash
# The steps of tests/run. Logs, results and times go to build/results.

results=$PWD/build/results
# The mode of the last run that ended, and a filter for the tests that failed.
last_failures=$PWD/build/last-failures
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

# Compilers and clang-tidy run faster with jemalloc and huge pages.
with_jemalloc() {
  LD_PRELOAD=libjemalloc.so.2 MALLOC_CONF=thp:always "$@"
}

# compile PRESET [TARGET...]
compile() {
  NINJA_STATUS='  [%f/%t] ' with_jemalloc ninja -C "build/$1" -j "$(nproc)" "${@:2}"
}

# build_tests PRESET LABEL...: builds what the selected tests of these labels need.
build_tests() {
  local labels=("${@:2}") targets
  if [ -z "${filter-}" ]; then
    compile "$1" layers "${labels[@]/%/_tests}"
    return
  fi
  targets=$(/usr/bin/python3 tests/runner/targets.py "build/$1" \
    "$(any_of "${labels[@]}")(-program)?" "$filter")
  # shellcheck disable=SC2086 # a list of words
  if [ -n "$targets" ]; then compile "$1" $targets; fi
}

# Prints a regular expression that matches each of the words.
any_of() {
  local IFS='|'
  echo "($*)"
}

# run_tests PRESET LABEL JOBS [OPTION...]: failed tests are reported by `finish`.
run_tests() {
  local report=$results/${2//[^a-z0-9-]/}.xml no_tests=error
  if [ -n "${filter-}" ]; then no_tests=ignore; fi
  if ! ctest --test-dir "build/$1" -L "^$2\$" ${filter:+-R "$filter"} -j "$3" "${@:4}" \
    --no-tests="$no_tests" ${fail_fast:+--stop-on-failure} \
    --output-on-failure --output-junit "$report" \
    --test-output-size-passed 10000000 --test-output-size-failed 10000000 2>&1 |
    sed -uE '/^ *Start +[0-9]+:/d; s/ \.{4,}/ /'; then
    touch "$results/some-failed"
    grep -qs 'status="fail"' "$report" || echo "ctest -L $2" >>"$results/failed"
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
  /usr/bin/python3 tests/runner/report.py "$results" || status=$?
  printf '%s\n' "${mode-}" "$(<"$results/failed-filter")" >"$last_failures"
  exit "$status"
}
