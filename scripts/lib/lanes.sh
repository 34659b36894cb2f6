# shellcheck shell=bash
# Runs jobs of scripts/ci side by side, and sums up their results. scripts/test and .ci/run source this in the checkout's folder.
summaries=build/ci/summary-${0##*/}
rm -rf "$summaries"
mkdir -p "$summaries"
lanes=0 # how many were started
failed=0
passed=$(mktemp -d) || exit
trap 'rm -r "$passed"' EXIT
trap 'jobs -p | xargs -r kill 2>/dev/null; exit 130' INT TERM

note_failure() { failed=1 && echo "FAILED: $*" >>"$summaries/$BASHPID.log"; }

# job NAME [ARGUMENT ...]: what it prints is also kept for the summary. A job that cannot run fails, unless $may_skip is true.
job() {
  local status summary=$summaries/$BASHPID.log
  scripts/ci "$@" 2>&1 | tee -a "$summary"
  status=${PIPESTATUS[0]}
  case $status in
    0) ;;
    77) echo "DID NOT RUN: $*" >>"$summary" && { ${may_skip:-false} || note_failure "$*"; } ;;
    *) note_failure "$*" ;;
  esac
  return "$status"
}

# lane NICENESS JOB ...: in the background, runs one job after the other, also after a failure. A job is one word with its
# arguments, such as "unit dev". Jobs that only compute get a high niceness, so that the time limits of servers hold.
lane() {
  lanes=$((lanes + 1))
  (
    trap 'exit 130' INT TERM
    renice -n "$1" "$BASHPID" >/dev/null
    for name in "${@:2}"; do
      read -ra words <<<"$name"
      job "${words[@]}"
    done
    [[ $failed == 0 ]] && touch "$passed/$lanes"
  ) &
}

# Each lane that passed has left a file in $passed. `wait` cannot tell, because bash loses a child's status when a later child
# gets its process id, and the tests start more processes than some machines have ids.
wait_for_lanes() {
  local number
  wait
  for ((number = 1; number <= lanes; number++)); do [[ -e $passed/$number ]] || failed=1; done
}

# total WORDS: the sum of the numbers that the jobs printed before these words.
total() { grep -hoE "[0-9]+ $1" "$summaries"/*.log | awk '{sum += $1} END {print sum + 0}'; }

# summarise NAME: waits for all lanes. Prints each job's time, and what was skipped or failed. Fails if a job has.
summarise() {
  wait_for_lanes
  echo
  grep -hE ': (passed|failed|skipped), [0-9]+ s, [0-9]+ s CPU$' "$summaries"/*.log | sort | cut -d' ' -f2-
  grep -hE 'SKIPPED|^DID NOT RUN' "$summaries"/*.log | sort -u
  # Failed tests of pytest, GoogleTest and node:test, and the reports of sanitizers.
  grep -hE '^(FAILED |\[  FAILED  \] [A-Za-z]+.*\.| *not ok )' "$summaries"/*.log | sort -u | head -n 40
  echo "$1: $(total 'tests ran') tests ran, $(total 'of them skipped') of them skipped, in $((SECONDS / 60)) min $((SECONDS % 60)) s"
  if [[ $failed == 0 ]]; then echo "$1: all passed"; else grep -hE '^FAILED: ' "$summaries"/*.log; fi
  return "$failed"
}
