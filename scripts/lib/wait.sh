# shellcheck shell=bash
# succeeds_within SECONDS COMMAND...: repeats the command until it succeeds, and fails if the time runs out first.
succeeds_within() {
  local end=$((SECONDS + $1))
  shift
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < end)) || return 1
    sleep 0.1
  done
}
