# shellcheck shell=bash disable=SC2154 # whoever sources this sets $top
# A cluster for a test. Call reserve_free_ports or reserve_default_ports first.
source "$top/scripts/lib/ports.sh"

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
