# shellcheck shell=bash
# What the jobs of scripts/jobs share. Sourced: sets $top and $logs, and stands in $top.
top=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd -P)
cd "$top" || exit 1
logs=$top/build/ci
mkdir -p "$logs"
source scripts/lib/conda.sh
PATH=$top/build/python/bin:$PATH
# The summaries read this format. Node refuses the option if it comes twice.
[[ ${NODE_OPTIONS:-} == *--test-reporter* ]] || export NODE_OPTIONS="${NODE_OPTIONS:-} --test-reporter=tap"

say() { printf '%s %s\n' "$(date +%H:%M:%S)" "$*"; }

fail() {
  echo "ci: $*" >&2
  exit 1
}

# refuse_arguments ARGUMENT ...: fails if there is one. scripts/ci gives a mistyped part to the job's first part, as an argument.
refuse_arguments() { [[ $# == 0 ]] || fail "${0##*/}: unknown argument '$1'; see --help"; }

# skip REASON: ends the job as one that this machine cannot run.
skip() {
  echo "SKIPPED: $*"
  exit 77
}

# failures_in LOG: the tests that failed. Those of node:test come with the start of their report, and with their diagnostics.
failures_in() {
  awk '/^ *not ok / {failed = 1; left = 30}
    /^ *(ok [0-9]|# Subtest|1\.\.[0-9])/ {failed = 0}
    /^FAILED / || failed && (left-- > 0 || /^ *# /)' "$1"
}

# quietly LOG COMMAND...: shows the end of the log, and all checks that failed, only if the command fails.
quietly() {
  local log=$logs/$1.log
  shift
  if ! "$@" >"$log" 2>&1; then
    { tail -n 60 "$log"; failures_in "$log"; } >&2
    echo "ci: '$*' failed; the whole output is in $log" >&2
    return 1
  fi
}

# module_named NAME: prover/math/field, also for src/prover/math/field/.
module_named() {
  local module=${1#src/}
  [[ -n $module && -d src/$module ]] || fail "there is no module '$1'; want a folder of src, such as prover/math/field"
  echo "${module%/}"
}

has_tests() { grep -qsE '^ZKP_TESTS:[A-Z]+=ON$' "build/$1/CMakeCache.txt"; }

# in_build PRESET COMMAND...: runs the command while no other job configures or builds the preset's folder.
# A build configures again by itself if a list of files changed, but not if the presets did, or to add the tests.
in_build() {
  local preset=$1
  shift
  (
    flock 9
    if [[ ! build/$preset/build.ninja -nt CMakePresets.json ]] || ! has_tests "$preset"; then
      quietly "configure-$preset" cmake --preset "$preset" || exit
    fi
    "$@"
  ) 9>"build/$preset.lock"
}

# build PRESET [--target ...]. Does nothing for the preset ZKP_BUILT, whose programs scripts/test has built.
build() {
  if [[ $1 == "${ZKP_BUILT:-}" ]]; then return; fi
  say "building $1"
  in_build "$1" quietly "build-$1" cmake --build --preset "$@"
}

# with_progress COMMAND ...: for a command that runs Ninja. Shows the time that is left in place of each step.
with_progress() { NINJA_STATUS='[%f/%t] ' "$@" | scripts/lib/progress; }

# build_for_user [--preset PRESET] PROGRAM ...: by default in build/release, with no more than `scripts/setup build` has installed.
# Shows its progress.
build_for_user() (
  local preset=release tests=OFF
  if [[ $1 == --preset ]]; then preset=$2 && shift 2; fi
  exec 9>"build/$preset.lock"
  flock 9
  if has_tests "$preset" && [[ -e build/$preset/build.ninja ]]; then tests=ON; fi
  quietly "configure-$preset" cmake --preset "$preset" "-DZKP_TESTS=$tests" || exit
  with_progress cmake --build --preset "$preset" --target "$@"
)

# Builds the WebAssembly modules in build/wasm, unless ZKP_WASM_DIR names a folder that has them.
build_wasm() {
  if [[ -n ${ZKP_WASM_DIR:-} ]]; then return; fi
  say "building WebAssembly. The first time, emscripten also compiles its libraries, which the time left does not include"
  with_progress scripts/wasm
}

# For a job that needs the WebAssembly modules.
skip_without_emscripten() {
  local status=0
  [[ -n ${ZKP_WASM_DIR:-} ]] || scripts/wasm --setup >/dev/null || status=$?
  if [[ $status == 77 ]]; then skip "${0##*/}: there is no emscripten; see scripts/wasm --help"; fi
  [[ $status == 0 ]] || exit "$status"
}

# Builds the JavaScript client, unless it is newer than its sources. Gives it the WebAssembly modules and the addon of
# build/release, if they are there.
build_client() (
  flock 9
  local last=clients/js/dist/snarkjs.min.js addon=build/release/lib/zkp.node
  local inputs=(clients/js/{src,*.json,build.mjs,webpack-loader.cjs}) module
  for module in "${ZKP_WASM_DIR:-build/wasm}"/zkp*.wasm; do
    if [[ -e $module ]]; then inputs+=("$module"); fi
  done
  if [[ ! -e $last || -n $(find "${inputs[@]}" -newer "$last") ]] ||
    [[ -e clients/js/dist/wasm.missing && -e $module ]]; then
    quietly client-build npm run --prefix clients/js build || return
  fi
  if [[ -e $addon ]]; then install --compare "$addon" clients/js/dist/; fi
) 9>build/client.lock

# targets PRESET PATTERN: the names of the preset's targets that match.
targets() {
  in_build "$1" cmake --build --preset "$1" --target help | grep -oE "^$2:" | tr -d :
}

# For a job that downloads nothing. If this variable is set, Node reads all certificates first, and takes three times as long to start.
without_downloads() { unset NODE_EXTRA_CA_CERTS; }

# node_test_counts LOG: what `node --test` says at its end.
node_test_counts() {
  awk '/^# (pass|fail|skipped) / {ran += $3; if ($2 == "skipped") skipped += $3}
    END {printf "%d tests ran, %d of them skipped\n", ran, skipped}' "$logs/$1.log"
}

sources() { git ls-files --cached --others --exclude-standard "$@"; }

# run_pytest NAME ARGUMENT ...: pytest with these arguments. `-n 3` runs three tests at a time, which pays if they mostly wait.
# PYTEST_LAUNCHER names a program that takes the command as its arguments, and runs it.
run_pytest() {
  local name=$1 status=0
  quietly "$name" "${PYTEST_LAUNCHER:-env}" python3 -B -m pytest "${@:2}" || status=$?
  grep -E '^(SKIPPED|MEASURED): ' "$logs/$name.log" || true
  say "$name: $(grep -E '^[0-9]+ tests ran' "$logs/$name.log")"
  return "$status"
}

# run_checks NAME SCRIPT ARGUMENT ...: a script of test/interop. Prints what it has skipped, and how many tests ran.
run_checks() {
  quietly "$1" node "${@:2}" || return
  grep '^SKIPPED' "$logs/$1.log" || true
  say "$1: $(node_test_counts "$1")"
  [[ $(node_test_counts "$1") != '0 tests ran'* ]]
}
