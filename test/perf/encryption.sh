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
source test/harness/temporary_cluster.sh
reserve_free_ports
temporary_cluster
work=$cluster_scratch
https=$(scripts/cluster address spare-1)

# record CLUSTER FIGURE VALUE
record() {
  echo "$1: $2: $3"
  jq -nc --arg cluster "$1" --arg figure "$2" --argjson value "$3" '$ARGS.named' >>"$work/figures"
}
load() { "$ZKP_BIN_DIR/zkp-load" --json "$@"; }
measure() { # CLUSTER URL
  load --url "$2" --count 20 --rate 20 >/dev/null
  record "$1" "tasks a second" "$(load --url "$2" --concurrency 8 --duration 8 | jq .completed_per_second)"
  record "$1" "submissions a second" \
    "$(load --url "$2" --mode submit --concurrency 16 --count 2000 | jq .accepted_per_second)"
  until [[ $(scripts/cluster psql -AtXqc "SELECT count(*) FROM tasks WHERE finished_at IS NULL") == 0 ]]; do sleep 0.1; done
  record "$1" "ms until a worker starts" "$(load --url "$2" --rate 10 --duration 8 | jq .ms.started.p50)"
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
    measure "$cluster" "http://$(scripts/cluster address api-gateway)"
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
    test/perf/failover.sh "$failovers" | tee "$work/failover" | grep '^failover'
    record "$cluster" "ms without a leader" "$(sed -n 's/^failover:.* p50 \([0-9]*\) ms.*/\1/p' "$work/failover")"
    scripts/cluster down >/dev/null
  done
done
jq -rs '
  def median: sort | .[length / 2 | floor];
  group_by(.figure)[] | .[0].figure as $figure | (map(select(.cluster == "plain").value) | median) as $plain |
  group_by(.cluster)[] | map(.value) as $values |
  "\($figure), \(.[0].cluster): \($values | median), spread \(100 * (($values | max) - ($values | min)) / ($values | median) | round) %, " +
  "\(($values | median) / $plain * 1000 | round / 1000) of plain"' "$work/figures"
