# shellcheck shell=bash disable=SC2154 # whoever sources this sets $top
# The ports and the folder of a cluster for a test or a benchmark. Reserve the ports first.
source "$top/scripts/lib/ports.sh"

# A reservation is a lock on a folder in /tmp, which all users and checkouts share. It lasts until this shell, and all
# processes that it starts afterwards, have ended.
lock_ports() { # NAME FLOCK'S OPTIONS
  (umask 022 && mkdir -p "/tmp/zkp-ports.$1") || return
  exec {ports_lock}<"/tmp/zkp-ports.$1"
  flock "${@:2}" "$ports_lock" || { exec {ports_lock}<&- && return 1; }
}

# Exports ZKP_CLUSTER_PORT with 100 ports that nobody else has. They are below those that Linux gives to outgoing connections.
reserve_free_ports() {
  local first
  for ((first = 10000; first < 20000; first += 100)); do
    lock_ports "$first" --nonblock || continue
    # shellcheck disable=SC2046 # one word for each port
    if ! taken_port $(seq "$first" $((first + 99))) >/dev/null; then export ZKP_CLUSTER_PORT=$first && return; fi
    exec {ports_lock}<&-
  done
  echo "there are no 100 free ports in a row between 10000 and 20000" >&2
  return 1
}

# reserve_default_ports [NODE ...]: waits until no other test in this network namespace uses the default ports. A test that has
# them must not ask again. Status 77: another program listens on a port of these nodes, by default of all.
# shellcheck disable=SC2120 # the keeper names nodes
reserve_default_ports() {
  local port
  (($# > 0)) || set -- listener coordinator-{1,2,3} worker-{1,2}
  export ZKP_CLUSTER_PORT=$default_port
  lock_ports "default.$(stat -Lc %i /proc/self/ns/net)" --wait 3600 ||
    { echo "another test has used the default ports for an hour" >&2 && return 1; }
  # shellcheck disable=SC2046 # one word for each port
  if port=$(taken_port $(ports_of "$@")); then
    echo "this test needs the port $port, on which another program listens" >&2
    return 77
  fi
}

# Exports ZKP_CLUSTER_DIR with an empty folder, inside $cluster_scratch. The end of this shell ends the nodes and deletes both.
# It is in /var/tmp, because PostgreSQL's own user must be able to reach it, and because the path of a socket must be short.
temporary_cluster() {
  cluster_scratch=$(mktemp -d /var/tmp/zkp-cluster.XXXXXX) || return
  export ZKP_CLUSTER_DIR=$cluster_scratch/cluster
  trap delete_temporary_cluster EXIT
  mkdir "$ZKP_CLUSTER_DIR" && chmod 755 "$cluster_scratch" "$ZKP_CLUSTER_DIR"
}

delete_temporary_cluster() {
  env -u ZKP_CLUSTER_PORT "$top/scripts/cluster" down --now >/dev/null || exit 1
  rm -rf "$cluster_scratch" || exit 1
}
