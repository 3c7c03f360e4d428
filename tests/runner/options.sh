# shellcheck shell=bash
# shellcheck disable=SC2034 # for tests/run and its other parts
# The command line of tests/run.

# The last run that ended: its mode, its suites, and a filter for what failed.
last_failures=$PWD/build/last-failures

mode=
filter=
only_failed=
fail_fast=
last_start=
programs=()
# What runs and what does not, each in the order of tests/suites.txt.
suites=()
left_out=()

usage_error() {
  echo "tests/run: $1; see tests/run --help" >&2
  exit 2
}

# suite_value SUITE KEY
suite_value() {
  tests/runner/suites get "$1" "$2"
}

# has WORD WORDS...
has() {
  [[ " ${*:2} " == *" $1 "* ]]
}

# The suites that --all runs.
ordinary_suites() {
  local name
  for name in $(tests/runner/suites names); do
    [ -n "$(suite_value "$name" option)" ] || printf '%s ' "$name"
  done
}

# named_suites OPTION NAMES: prints the names, if each is that of a suite.
named_suites() {
  local name names option known
  read -ra names <<<"${2//,/ }"
  [[ ${#names[@]} != 0 && $2 != -* ]] || usage_error "$1 needs the name of a suite"
  known=$(ordinary_suites)
  for name in "${names[@],,}"; do
    option=$(suite_value "$name" option)
    [ -z "$option" ] || usage_error "$name runs only with $option"
    has "$name" "$known" || usage_error "$name is not one of the suites: ${known% }"
    printf ' %s' "$name"
  done
}

# Sets `mode`, `filter` and `added` from the last run.
take_last_failures() {
  [ -f "$last_failures" ] || usage_error "--failed needs an earlier run"
  { read -r mode && read -r filter && read -r added; } <"$last_failures" || true
  if [ -z "$filter" ]; then
    echo "No test failed in the last run."
    exit 0
  fi
  if [ "$mode" = --fault-table ]; then mode=--plain added=faults; fi
}

read_options() {
  local added='' removed='' chosen='' suite_option='' long='' name
  while [ $# -gt 0 ]; do
    case $1 in
      --suite=* | --without=* | --changed=* | --filter=* | --last-start=*)
        set -- "${1%%=*}" "${1#*=}" "${@:2}"
        continue
        ;;
      --suite)
        added+=$(named_suites "$1" "${2-}") chosen=yes suite_option=$1
        shift
        ;;
      --without)
        removed+=$(named_suites "$1" "${2-}") suite_option=$1
        shift
        ;;
      --changed)
        [ -n "${2-}" ] || usage_error "--changed needs a git revision"
        name=$(tests/runner/suites changed "$2" 2>&1) || usage_error "$name"
        added+=" ${name//$'\n'/ }" chosen=yes suite_option=$1
        shift
        ;;
      --all) added+=" $(ordinary_suites)" chosen=yes suite_option=$1 ;;
      --lint) added+=" lint" suite_option=$1 ;;
      --with-interop) added+=" interop" suite_option=$1 ;;
      --filter)
        filter=${2-}
        [ -n "$filter" ] || usage_error "--filter needs a regular expression"
        shift
        ;;
      --last-start)
        last_start=${2-}
        [[ $last_start =~ ^(0|[1-9][0-9]{0,3})$ ]] ||
          usage_error "--last-start needs a number of minutes"
        shift
        ;;
      --failed) only_failed=yes ;;
      --fail-fast) fail_fast=yes ;;
      --long) long=yes ;;
      --quick | --plain | --sanitize | --citus | --interop | --fault-table)
        [ -z "$mode" ] || usage_error "$1 cannot be combined with $mode"
        mode=$1
        ;;
      --help | -h)
        sed -n '2,/^$/s/^# \{0,1\}//p' tests/run
        exit 0
        ;;
      *)
        [[ $mode == --quick && $1 != -* ]] || usage_error "unknown option $1"
        programs+=("$1")
        ;;
    esac
    shift
  done
  if [ -n "$long" ]; then export POSTRIDER_LONG=1; fi
  if [[ $mode =~ ^--(quick|fault-table|citus|interop)$ && -n $suite_option ]]; then
    usage_error "$suite_option cannot be combined with $mode"
  fi
  [[ $mode != --quick || -z $filter ]] ||
    usage_error "--filter cannot be combined with --quick"

  if [ -n "$only_failed" ]; then
    [ -z "$mode$filter$chosen" ] ||
      usage_error "--failed takes its tests and builds from the last run"
    name=$added
    take_last_failures
    added+=$name
  elif [[ -z $chosen && -n $mode$filter$long ]]; then
    for name in $(ordinary_suites); do
      has "$name" lint interop || added+=" $name"
    done
    if [[ $filter == *interop* ]]; then added+=" interop"; fi
    if [ -n "$filter" ]; then mode=${mode:---plain}; fi
  else
    added+=" default"
  fi

  [[ ! $mode =~ ^--(quick|fault-table|citus|interop)$ ]] || return 0
  for name in $(ordinary_suites); do
    if has "$name" "$added" && ! has "$name" "$removed"; then
      suites+=("$name")
    else
      left_out+=("$name")
    fi
  done
  [ "${#suites[@]}" != 0 ] || usage_error "--without leaves no suite to run"
}
