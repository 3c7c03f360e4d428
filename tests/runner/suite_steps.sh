# shellcheck shell=bash
# shellcheck disable=SC2154 # set in options.sh and tests/run
# Installs, builds and runs the chosen suites.

configure_release() {
  configure release -DPOSTRIDER_TESTS=ON -DPOSTRIDER_BENCH=ON
}

require_suites_for_all_tests() {
  tests/runner/suites check build/release/test-programs.txt >&2
}

# The build that a suite's tests run on.
preset_of() {
  if [[ $1 == sanitize || $mode == --sanitize ]]; then echo asan; else echo release; fi
}

# The CTest labels of a suite. That of a script is the name of its suite.
labels_of() {
  if [[ $1 == sanitize && -n $mode ]]; then
    echo fuzz # the mode decides where the default suite runs the others
  else
    echo "$1 $(suite_value "$1" labels)"
  fi
}

# A filter selects single unit tests; otherwise each program runs whole.
label_pattern_of() {
  local labels unit=unit-program
  if [ -n "$filter" ]; then unit="unit${only_failed:+(-program)?}"; fi
  read -ra labels < <(labels_of "$1")
  any_of "${labels[@]/#unit/$unit}"
}

matching_fuzz_targets() {
  local source name
  for source in tests/fuzz/*.cpp; do
    name=$(basename "$source" .cpp)
    if [[ fuzz.$name =~ ${filter:-.} ]]; then echo "fuzz_$name"; fi
  done
}

# The build targets that a suite's selected tests need. Their names are the same
# in every build.
targets_of() {
  local label
  if [ "$1" = sanitize ]; then matching_fuzz_targets; fi
  if [ -n "$filter" ]; then
    /usr/bin/python3 tests/runner/targets.py build/release \
      "$(label_pattern_of "$1")" "$filter"
    return
  fi
  for label in $(labels_of "$1"); do
    has "$label" lint sanitize fuzz || echo "${label}_tests"
  done
}

# With a filter, a suite that has no matching test installs and builds nothing.
drop_suites_without_tests() {
  local name targets kept=()
  for name in "${suites[@]}"; do
    targets=$(targets_of "$name")
    if [[ -n $targets || $name == lint ]]; then kept+=("$name"); else left_out+=("$name"); fi
  done
  suites=("${kept[@]}")
}

# install_conda_tool FOLDER PACKAGE...: without it, its tests are reported as skipped.
install_conda_tool() {
  if [ -d "build/tools/$1/bin" ] || ! command -v micromamba >/dev/null; then return; fi
  micromamba create --quiet --yes --prefix "$PWD/build/tools/$1" \
    --override-channels --channel conda-forge "${@:2}"
}

# install_packages SUITE...
install_packages() {
  local name folders=()
  [ "$*" != default ] || return 0
  stage "packages of the suites" deploy/prepare "$@"
  for name; do read -ra folders <<<"${folders[*]} $(suite_value "$name" npm)"; done
  if [ "${#folders[@]}" != 0 ]; then
    stage Node.js require_nodejs
    stage npm install_npm_packages "${folders[@]}"
  fi
  if has browser "$@"; then
    stage "Python packages" install_interop_python snippets snippets.txt
  fi
  if has systems "$@" && [ "${SKIP_PACKAGES-}" != 1 ]; then
    stage "SQS emulator" install_conda_tool moto moto=5.1
    stage "Helm and Compose" install_conda_tool containers kubernetes-helm=4 docker-compose=5
  fi
  # CMake looks for some of the programs.
  configure_release
}

# build_suites PRESET: builds the chosen suites that run on it.
build_suites() {
  local name more targets=()
  for name in "${suites[@]}"; do
    [ "$(preset_of "$name")" = "$1" ] || continue
    more=$(targets_of "$name")
    read -ra targets <<<"${targets[*]} ${more//$'\n'/ }"
  done
  [ "${#targets[@]}" != 0 ] || return 0
  if [ "$mode" = --sanitize ]; then
    # Unoptimized nodes would be too slow for the tests' timeouts.
    configure asan "-DCMAKE_CXX_FLAGS_DEBUG=-O1 -g1"
    # Tests that inspect a node's memory or clock start these.
    compile release postrider postrider_failpoints microbench_tests
  elif [ "$1" = asan ]; then
    configure asan
  fi
  compile "$1" layers "${targets[@]}"
}

# What only the last suites need, none of it in the release build.
prepare_last_suites() {
  if has upgrade "${suites[@]}"; then stage "build the latest release" build_release; fi
  if has interop "${suites[@]}"; then stage "interop packages" install_interop_packages; fi
  if has sanitize "${suites[@]}" && [ "$mode" != --sanitize ]; then
    stage "build with sanitizers" build_suites asan
  fi
}

build_release() {
  # 77: it is not in the git history, and its tests are reported as skipped.
  metered builds tests/compatibility/build-release || [ $? = 77 ]
}

fuzz_each_target() {
  local targets
  mapfile -t targets < <(matching_fuzz_targets)
  [ "${#targets[@]}" != 0 ] || return 0
  configure fuzz
  compile fuzz "${targets[@]}"
  run_tests sanitize fuzz fuzz $((cores + 1))
}

# run_part SUITE OPTION...: tests/CMakeLists.txt says how many job slots a test takes.
run_part() (
  if [ "$1" = interop ]; then
    export_interop_paths
  else
    # Parsing the system's CA bundle is most of a short command's CPU time.
    # OpenSSL still finds each of its certificates in the folder beside it.
    export SSL_CERT_FILE=/dev/null
  fi
  run_tests "$1" "$(preset_of "$1")" "$(label_pattern_of "$1")" $((6 * cores)) "${@:2}"
)

# Leaves out the timed tests.
run_suite() {
  run_part "$1" -LE timed
  if [[ $1 == bench && $mode == --sanitize ]]; then
    run_tests bench release microbench $((6 * cores))
  fi
  if [[ $1 == sanitize && -n ${POSTRIDER_LONG-} ]]; then fuzz_each_target; fi
}

run_timed_tests() {
  local name
  for name in "${suites[@]}"; do
    [ "$name" = lint ] || run_part "$name" -L timed --no-tests=ignore
  done
}

# Whether --last-start has passed for this suite.
is_too_late_for() {
  ! has "$1" lint default && [[ -n $last_start && $SECONDS -ge $((60 * last_start)) ]]
}

run_suites() {
  local name started=()
  if [ -n "$filter" ]; then drop_suites_without_tests; fi
  [ "${#suites[@]}" != 0 ] || usage_error "no test matches $filter"
  if [ "$mode" = --sanitize ]; then stage "sanitizer packages" deploy/prepare sanitize; fi
  install_packages "${suites[@]}"
  if has lint "${suites[@]}"; then
    stage lint metered lint check Lint with_jemalloc .ci/lint
  fi
  stage build build_suites "$(preset_of default)"
  start_postgres
  # While tests wait, the idle CPU time goes to other builds than theirs.
  in_background prepare_last_suites
  for name in "${suites[@]}"; do
    if is_too_late_for "$name"; then
      stop_background
      background=
      skip_check "suite $name" "not started within $last_start minutes"
      continue
    fi
    started+=("$name")
    if has "$name" upgrade interop sanitize && [ -n "$background" ]; then
      stage "wait for the other builds" wait_for_background
    fi
    [ "$name" = lint ] || stage "$name" run_suite "$name"
  done
  suites=("${started[@]}")
  wait_for_background
  stage "timed tests" run_timed_tests
}
