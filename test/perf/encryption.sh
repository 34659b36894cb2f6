#!/usr/bin/env bash
# What certificates and API keys cost: a cluster of scripts/cluster with and without them, in turn.
#
#   test/perf/encryption.sh [ROUNDS [FAILOVERS]]     default 5 rounds, with 10 lost leaders in each
#
# Prints the medians of the rounds, their spread, and the ratios. `https` is the cluster with certificates, whose clients
# use HTTPS too.
set -euo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
cd "$top"
case ${1:-} in --help | -h) sed -n '2,7s/^# \{0,1\}//p' "$0"; exit 0 ;; esac
rounds=${1:-5} failovers=${2:-10}
export ZKP_BIN_DIR=${ZKP_BIN_DIR:-$top/build/release/bin}
source scripts/lib/wait.sh
source test/harness/temporary_cluster.sh
reserve_free_ports
temporary_cluster
work=$cluster_scratch
api=http://$(scripts/cluster address api-gateway) https=$(scripts/cluster address spare-1)

# record CLUSTER FIGURE VALUE
record() {
  echo "$1: $2: $3"
  jq -nc --arg cluster "$1" --arg figure "$2" --argjson value "$3" '$ARGS.named' >>"$work/figures"
}
load() { "$ZKP_BIN_DIR/zkp-load" --json "$@"; }
query() { scripts/cluster psql -AtXqc "$1"; }
measure() { # CLUSTER URL
  load --url "$2" --count 20 --rate 20 >/dev/null
  record "$1" "tasks a second" "$(load --url "$2" --concurrency 8 --duration 8 | jq .completed_per_second)"
  record "$1" "submissions a second" \
    "$(load --url "$2" --mode submit --concurrency 16 --count 2000 | jq .accepted_per_second)"
  until [[ $(query "SELECT count(*) FROM tasks WHERE finished_at IS NULL") == 0 ]]; do sleep 0.1; done
  record "$1" "ms until a worker starts" "$(load --url "$2" --rate 10 --duration 8 | jq .ms.started.p50)"
}

# Prints the leader's name once it has two followers, and both workers are active.
leader_of_whole_cluster() {
  curl -fsS --max-time 3 -H @<(echo "Authorization: Bearer $ZKP_API_KEY") "$api/api/v1/cluster" | jq -er '
    select([.workers[] | select(.state == "active")] | length == 2) |
    select([.coordinators[] | select(.role == "follower")] | length == 2) | .leader_id | select(length > 0)'
}
# When the first assignment of this or a later term was made, in milliseconds since 1970.
first_assignment() { query "SELECT (extract(epoch FROM min(assigned_at)) * 1000)::bigint FROM attempts WHERE term >= $1" | grep .; }

# Kills the leader under a light load, and takes the time until the next one has put an assignment into the database.
measure_failovers() { # CLUSTER
  local load leader term killed
  "$ZKP_BIN_DIR/zkp-load" --url "$api" --rate 20 --duration $((120 * failovers)) >"$work/load" 2>&1 &
  load=$!
  for _ in $(seq "$failovers"); do
    succeeds_within 60 leader_of_whole_cluster
    leader=$(leader_of_whole_cluster)
    term=$(scripts/cluster curl "$leader" /health | jq .raft.term)
    succeeds_within 20 first_assignment "$term"
    killed=$(date +%s%3N)
    scripts/cluster kill "$leader"
    succeeds_within 30 first_assignment $((term + 1))
    record "$1" "ms without a leader" $(($(first_assignment $((term + 1))) - killed))
    scripts/cluster start "$leader"
  done
  kill -INT "$load"
  wait "$load" || { cat "$work/load"; exit 1; } # It fails if a task was lost.
}

for round in $(seq "$rounds"); do
  for cluster in plain encrypted; do
    ZKP_INSECURE=$([[ $cluster == plain ]] && echo true || echo false)
    ZKP_CLUSTER_DIR=$work/$cluster
    export ZKP_INSECURE
    echo "round $round of $rounds: $cluster"
    scripts/cluster up >"$work/up" || { cat "$work/up"; exit 1; }
    ZKP_API_KEY=$(scripts/cluster key)
    export ZKP_API_KEY
    measure "$cluster" "$api"
    if [[ $cluster == encrypted ]]; then
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=127.0.0.1 \
        -addext subjectAltName=IP:127.0.0.1 -keyout "$work/https.key" -out "$work/https.crt" 2>/dev/null
      gateway=$(scripts/cluster add api-gateway "" --listen "$https" \
        --tls-certificate "$work/https.crt" --tls-key "$work/https.key")
      export SSL_CERT_FILE=$work/https.crt
      curl -fs --cacert "$SSL_CERT_FILE" --retry 20 --retry-delay 1 --retry-connrefused -o /dev/null \
        "https://$https/health" || { scripts/cluster logs "$gateway"; exit 1; }
      measure https "https://$https"
      scripts/cluster remove "$gateway"
      unset SSL_CERT_FILE
    fi
    measure_failovers "$cluster"
    scripts/cluster down >/dev/null
  done
done
jq -rs '
  def median: sort | .[length / 2 | floor];
  group_by(.figure)[] | .[0].figure as $figure | (map(select(.cluster == "plain").value) | median) as $plain |
  group_by(.cluster)[] | map(.value) as $values |
  "\($figure), \(.[0].cluster): \($values | median), spread \(100 * (($values | max) - ($values | min)) / ($values | median) | round) %, " +
  "\(($values | median) / $plain * 1000 | round / 1000) of plain"' "$work/figures"
