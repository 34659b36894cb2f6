#!/usr/bin/env bash
# Does a network serve? Asks a gateway for its health, its cluster and its metrics, and for one proof, which is verified.
#
#   test/e2e/smoke.sh URL       such as http://127.0.0.1:8080
#
# ZKP_API_KEY: an API key with the role admin, if the gateway needs one.
# A line for each check; ends with status 1 at the first that fails, or after 30 s.
set -euo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
case ${1:-} in
  http*://*) url=${1%/} ;;
  --help | -h) sed -n '2,7s/^# \{0,1\}//p' "$0"; exit 0 ;;
  *) echo "smoke: want the URL of a gateway; see --help" >&2; exit 2 ;;
esac
if [[ -z ${ZKP_SMOKE_LIMITED:-} ]]; then
  status=0
  ZKP_SMOKE_LIMITED=1 timeout 30 "$0" "$url" || status=$?
  [[ $status != 124 ]] || echo "FAILED $url: not done within 30 s"
  exit "$((status != 0))"
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# shellcheck source=test/e2e/api_key.sh
source "$top/test/e2e/api_key.sh"
if [[ -n ${ZKP_API_KEY:-} ]]; then use_api_key "$ZKP_API_KEY" "$work"; fi
snarkjs=$top/test/interop/node_modules/snarkjs/build/cli.cjs

# check WHAT COMMAND...
check() {
  local what=$1
  shift
  if "$@" >"$work/out" 2>&1; then
    echo "ok $what"
  else
    echo "FAILED $what: $(head -c 400 "$work/out")"
    exit 1
  fi
}
get() { curl -sS --fail-with-body --max-time 25 "$url$1"; }
answers() { get "$1" | jq -e "$2"; }

submit() {
  local body='{"circuit_type":"merkle_tree","public_inputs":["1","2","3"],"private_inputs":["secret1","secret2"]}'
  [[ $(curl -sS --max-time 10 -o "$work/accepted" -w '%{http_code}' -H 'Content-Type: application/json' -d "$body" \
    "$url/api/v1/proof") == 202 ]] || { cat "$work/accepted"; return 1; }
}
completes() {
  local id
  id=$(jq -r .task_id "$work/accepted")
  until jq -e .completed_at "$work/task"; do
    get "/api/v1/proof/$id?wait=20s" >"$work/task" || return 1
  done
  jq -e '.status == "completed" and .result.verified' "$work/task" || { cat "$work/task"; return 1; }
}
gateway_verifies() {
  jq '{circuit_type: .circuit, proof: .result.proof, public_signals: .result.public_signals}' "$work/task" \
    >"$work/claim"
  curl -sS --max-time 10 -o "$work/verdict" -H 'Content-Type: application/json' -d "@$work/claim" "$url/api/v1/verify"
  jq -e .verified "$work/verdict" || { cat "$work/verdict"; return 1; }
}
snarkjs_verifies() {
  jq .result.proof "$work/task" >"$work/proof.json"
  jq .result.public_signals "$work/task" >"$work/public.json"
  get "$(jq -r .verification_key "$work/task")" >"$work/key.json"
  node "$snarkjs" groth16 verify "$work/key.json" "$work/public.json" "$work/proof.json"
}
# A key without --all-metrics gets only the usage of its project.
metrics_answer() { get /metrics | grep -E '^zkp_(usage_tasks_total|tasks)\{.*status="completed"\} [1-9]'; }

check "the gateway is healthy" answers /health '.status == "healthy"'
check "the database and the leader can be reached" answers /ready '.status == "ready"'
check "one coordinator leads" answers /api/v1/cluster '[.coordinators[] | select(.role == "leader")] | length == 1'
check "a proof is accepted" submit
echo '{}' >"$work/task"
check "it is completed, and verified by its coordinator" completes
check "the gateway verifies it" gateway_verifies
if [[ -f $snarkjs ]] && command -v node >/dev/null; then
  check "snarkjs verifies it" snarkjs_verifies
else
  echo "SKIPPED snarkjs verifies it: it is not installed; scripts/setup installs it"
fi
check "the metrics count it" metrics_answer
