#!/usr/bin/env bash
# How much of the provers' speed a cluster of scripts/cluster reaches, and where its processor time goes.
#
#   test/perf/cluster.sh [ROUNDS [SECONDS [DEPTH]]]     default 5 rounds, with 15 s for each side
#
# In each round, one prover for each core runs alone, and then the cluster. No key is prepared. The circuit is merkle_proof,
# by default of the depth whose proof takes about 100 ms on one thread. Above 64, it is merkle_tree with DEPTH leaves.
# Prints the medians of the rounds, and their ranges.
# The provers alone verify their proofs, but calculate no witnesses. Run nothing else meanwhile.
set -euo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
cd "$top"
case ${1:-} in --help | -h) sed -n '2,9s/^# \{0,1\}//p' "$0"; exit 0 ;; esac
rounds=${1:-5} seconds=${2:-15} depth=${3:-}
cores=$(nproc)
((cores <= 4)) || { echo "the cluster has 4 slots, for $cores cores: use taskset -c 0,1 $0" >&2; exit 2; }
source test/harness/temporary_cluster.sh
reserve_free_ports
temporary_cluster
work=$cluster_scratch
export ZKP_BIN_DIR=${ZKP_BIN_DIR:-$top/build/release/bin} ZKP_PREPARE_AFTER=0
api=http://$(scripts/cluster address api-gateway)

load() {
  local task=(--circuit merkle_proof --depth "$depth")
  if ((depth > 64)); then
    jq -nc "{circuit_type: \"merkle_tree\", public_inputs: [1], private_inputs: [range(1; $depth)]}" >"$work/tree"
    task=(--body "$work/tree")
  fi
  "$ZKP_BIN_DIR/zkp-load" --url "$api" "${task[@]}" "$@"
}
prove() { # RUNS: prints the median time of a proof
  "$ZKP_BIN_DIR/zkp" bench groth16 --request "$work/request" --threads 1 --runs "$1" --json | jq .seconds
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
  { time load --concurrency 8 --duration "$seconds" --json >"$work/load"; } 2>"$work/load-time"
  after=$(ticks)
  tasks=$(jq .tasks.completed "$work/load") rate=$(jq .completed_per_second "$work/load")
  record "cluster, tasks/s" "$rate"
  record "cluster, % of the provers alone" "100 * $rate / $alone"
  record "ms per task: all cores, also idle" "1000 * $cores / $rate"
  record "ms per task: load generator" "1000 * ($(cat "$work/load-time")) / $tasks"
  for kind in workers postgres leader followers api-gateway; do
    record "ms per task: $kind" "1000 / $(getconf CLK_TCK) * (${after}[\"$kind\"] - ${before}[\"$kind\"]) / $tasks"
  done
}

for depth in ${depth:-4 8 10 12 16 20 26 33}; do
  load --print-body >"$work/request"
  jq -n "{depth: $depth, seconds: $(prove 7)}"
done | jq -rs 'min_by(.seconds / 0.1 | log | fabs) | "\(.depth) \(.seconds * 1000 | round)"' >"$work/chosen"
read -r depth proof_ms <"$work/chosen"
runs=$((1000 * seconds / proof_ms + 1))
load --print-body >"$work/request"
echo "depth $depth: $proof_ms ms for a proof; $cores cores"

start_cluster() {
  scripts/cluster up >"$work/up" 2>&1 || { cat "$work/up"; exit 1; }
  ZKP_API_KEY=$(scripts/cluster key)
  export ZKP_API_KEY
  load --concurrency 8 --count $((8 + 4000 / proof_ms)) >/dev/null # makes the key, and opens the connections to the database
}

for round in $(seq "$rounds"); do
  echo "round $round of $rounds"
  start_cluster
  measure_provers
  measure_cluster
  scripts/cluster down --now >/dev/null
  find "$ZKP_CLUSTER_DIR" -mindepth 1 -delete
done
jq -rs '
  def short: . * 10 | round / 10;
  group_by(.figure)[] | .[0].figure as $figure | map(.value) | sort |
  "\($figure): \(.[length / 2 | floor] | short) (\(.[0] | short) to \(.[-1] | short))"' "$work/figures"
