#!/usr/bin/env bash
# How much of the provers' speed a cluster of scripts/cluster reaches, and where its processor time goes.
#
#   test/perf/cluster.sh [ROUNDS [SECONDS [MILLISECONDS [DEPTH]]]]     default 5 rounds, with 15 s for each side
#
# The circuit is a Merkle path in circom, so deep that witness and proof take about MILLISECONDS (65) on one thread, unless
# DEPTH is given. In each round, one prover for each core runs alone, and then the cluster proves the registered circuit.
# The cluster's rate counts while its queue is full. No key is prepared. Prints the medians of the rounds, and their ranges.
# Run nothing else meanwhile.
set -euo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
cd "$top"
case ${1:-} in --help | -h) sed -n '2,9s/^# \{0,1\}//p' "$0"; exit 0 ;; esac
rounds=${1:-5} seconds=${2:-15} wanted_ms=${3:-65}
cores=$(nproc)
((cores <= 4)) || { echo "the load is too small for $cores cores: use taskset -c 0,1 $0" >&2; exit 2; }
source test/harness/temporary_cluster.sh
reserve_free_ports
temporary_cluster
work=$cluster_scratch
export ZKP_BIN_DIR=${ZKP_BIN_DIR:-$top/build/release/bin} ZKP_PREPARE_AFTER=0
api=http://$(scripts/cluster address api-gateway)

zkp=$ZKP_BIN_DIR/zkp

load() { "$ZKP_BIN_DIR/zkp-load" --url "$api" --body "$work/request" --concurrency 8 "$@"; }
make_circuit() { # DEPTH
  rm -rf "$work/path"
  node --input-type=module -e '
    import { toJson, writeFiles } from "./test/harness/files.mjs";
    import { compileTextInto } from "./test/harness/programs.mjs";
    import { merkleInputs, merkleSource } from "./test/perf/circuits.mjs";
    const [folder, depth] = [process.argv[1], Number(process.argv[2])];
    writeFiles(folder, { "input.json": toJson(merkleInputs(depth)) });
    compileTextInto(folder, "path", merkleSource(depth), "--O1");' "$work/path" "$1"
  "$zkp" groth16 setup "$work/path/path.r1cs" "$work/path/path.zkey" >/dev/null 2>&1
  jq -c '{circuit_type: "path", inputs: .}' "$work/path/input.json" >"$work/request"
}
prove() { # RUNS: prints the mean time of a witness with its proof. A median would leave out the pauses that the cluster's rate includes.
  "$zkp" bench timing "$work"/path/{path.zkey,path_js/path.wasm,input.json} --threads 1 --runs "$1" --json | jq '.mean_seconds[0]'
}
record() { jq -nc --arg figure "$1" "{\$figure, value: ($2)}" >>"$work/figures"; }

# The processor time of each kind of node so far, in clock ticks: {"workers": 1234, ...}. PostgreSQL has many processes.
ticks() {
  local node state pid kind process
  scripts/cluster status | while read -r node state; do
    pid=${state#*process } pid=${pid%%,*}
    case $node in
      listener) continue ;;
      coordinator-*) kind=$([[ $state == *leader* ]] && echo leader || echo followers) ;;
      worker-*) kind=workers ;;
      *) kind=$node ;;
    esac
    for process in "$pid" $(pgrep -P "$pid"); do
      awk -v kind="$kind" '{ print kind, $14 + $15 + $16 + $17 }' "/proc/$process/stat" 2>/dev/null || true
    done
  done | jq -Rn 'reduce (inputs | split(" ")) as [$kind, $ticks] ({}; .[$kind] += ($ticks | tonumber))'
}

measure_provers() {
  local core provers=()
  for core in $(seq "$cores"); do
    prove "$runs" >"$work/prover-$core" &
    provers+=($!)
  done
  for core in "${provers[@]}"; do wait "$core"; done
  alone=$(jq -s 'map(1 / .) | add' "$work"/prover-*)
  record "provers alone, proofs/s" "$alone"
  record "ms per proof: provers alone" "1000 * $cores / $alone"
}

measure_cluster() {
  local before after tasks rate kind TIMEFORMAT='%U + %S'
  before=$(ticks)
  { time load --count $((cores * runs + 16)) --duration 3600 --json >"$work/load"; } 2>"$work/load-time"
  after=$(ticks)
  tasks=$(jq .tasks.completed "$work/load") rate=$(jq .steady_per_second "$work/load")
  record "cluster, tasks/s" "$rate"
  record "cluster, % of the provers alone" "100 * $rate / $alone"
  record "ms per task: all cores, also idle" "1000 * $cores / $rate"
  record "ms per task: load generator" "1000 * ($(cat "$work/load-time")) / $tasks"
  for kind in workers postgres leader followers api-gateway; do
    record "ms per task: $kind" "1000 / $(getconf CLK_TCK) * (${after}[\"$kind\"] - ${before}[\"$kind\"]) / $tasks"
  done
}

depth=${4:-10}
for _ in $(seq $(($# < 4 ? 2 : 0))); do
  make_circuit "$depth"
  depth=$(jq -n "$depth * $wanted_ms / 1000 / $(prove 7) | round | [., 1] | max")
done
make_circuit "$depth"
proof_ms=$(jq -n "$(prove 7) * 1000 | round")
runs=$((1000 * seconds / proof_ms + 1))
echo "depth $depth: $proof_ms ms for a proof; $cores cores"

# Each core gets one slot, as by default. With two, long proofs would push each other out of the caches.
ZKP_SLOTS=$(((cores + 1) / 2)) scripts/cluster up >"$work/up" 2>&1 || { cat "$work/up"; exit 1; }
ZKP_API_KEY=$(scripts/cluster key)
export ZKP_API_KEY
"$zkp" circuit add path --url "$api" --wasm "$work/path/path_js/path.wasm" --zkey "$work/path/path.zkey" >/dev/null 2>&1
load --count $((16 + 8000 / proof_ms)) --duration 600 >/dev/null # loads the files, and opens the connections to the database

for round in $(seq "$rounds"); do
  echo "round $round of $rounds"
  measure_provers
  measure_cluster
done
jq -rs '
  def short: . * 10 | round / 10;
  group_by(.figure)[] | .[0].figure as $figure | map(.value) | sort |
  "\($figure): \(.[length / 2 | floor] | short) (\(.[0] | short) to \(.[-1] | short))"' "$work/figures"
