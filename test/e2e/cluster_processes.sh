#!/usr/bin/env bash
# The cluster of scripts/cluster, for run-tests.sh. What each function does is said there.
# shellcheck shell=bash disable=SC2154 # run-tests.sh sets the folder $work

folder=$(realpath -m "${ZKP_CLUSTER_DIR:-build/cluster}")
# shellcheck disable=SC2154 # run-tests.sh sets $work
cluster_up() { scripts/cluster up && use_api_key "$(scripts/cluster key)" "$work"; }
node_do() { scripts/cluster "$@"; }
node_log() { scripts/cluster logs "$1"; }
node_runs() { [[ $(scripts/cluster status) =~ $1\ *running ]]; }
node_is_healthy() { node_runs "$1"; }
query() { scripts/cluster psql -Atc "$1"; }
zkp() { scripts/cluster zkp "$@"; }
zkp_of_stranger() {
  local other status=0
  other=$(mktemp -d)
  zkp certs init "$other" >/dev/null
  zkp "$@" --certificates "$other/operator" || status=$?
  rm -rf "$other"
  return "$status"
}
node_metrics() { scripts/cluster curl "$1" /metrics; }
find_secret() {
  local node processes=()
  # PostgreSQL compresses long values in its files. The circuits' files are no secret.
  pg_dump "host=$folder/postgres dbname=zkp_network user=zkp_user" --exclude-table-data='artifact*' \
    >"${work:?}/database" || return
  for node in coordinator-{1,2,3}; do processes+=(--process "$(cat "$folder/pids/$node")"); done
  test/e2e/find_secret.py "${processes[@]}" "$@" "$folder" "$work/database"
}
change_key() {
  local keys=$folder/certificates/inputs-private.pem
  if [[ $1 == add ]]; then
    (umask 077 && openssl genpkey -algorithm X25519 -out "$keys.new" && cat "$keys" >>"$keys.new")
  else
    (umask 077 && openssl pkey -in "$keys" -out "$keys.new") # the first one
  fi
  mv "$keys.new" "$keys"
  zkp certs renew "$folder/certificates" >/dev/null
}

run_compromised_worker() {
  local log
  log=$(node_log worker-1 | wc -l)
  # shellcheck disable=SC2154 # run-tests.sh sets $work
  ZKP_ESCAPE_FOLDER=${ZKP_CLUSTER_DIR:-build/cluster}/worker-1 ZKP_ESCAPE_FILE=$work/attacker ZKP_ESCAPE_PROCESS=$$ \
    ZKP_ESCAPE_SERVERS="127.0.0.1:8080 127.0.0.1:7000 127.0.0.1:8090" \
    LD_LIBRARY_PATH=$(realpath "${ZKP_BIN_DIR:-build/release/bin}") LD_PRELOAD=zkp-escape.so \
    scripts/cluster start worker-1
  wait_for 30 node_ended worker-1
  node_log worker-1 | tail -n "+$((log + 1))"
}

cannot() {
  case $1 in
    cut) echo "these processes share one network; --docker does it, and so does test/chaos" ;;
    find_secret)
      if ! { : <"/proc/$(cat "$folder/pids/coordinator-1")/mem"; } 2>/dev/null; then
        echo "reading the memory of the coordinators needs root and CAP_SYS_PTRACE"
      elif ! tcpdump -i lo -L >/dev/null 2>&1; then
        echo "tcpdump needs root and CAP_NET_RAW"
      else
        false
      fi
      ;;
    run_compromised_worker) node_log worker-1 | grep -om 1 'Sandbox: .*' ;; # what the kernel lacks
    *) false ;;
  esac
}
