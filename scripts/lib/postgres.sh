# shellcheck shell=bash disable=SC2154 # scripts/cluster sources this, and sets the variables
# The nodes postgres and postgres-2. docs/PRODUCTION_DEPLOYMENT.md#standby has the same steps for real machines.
as_postgres=() # PostgreSQL refuses to run as root
if [[ $EUID -eq 0 ]]; then as_postgres=(setpriv --reuid=postgres --regid=postgres --clear-groups); fi

primary() { cat "$dir/primary" 2>/dev/null || echo postgres; }
admin() { printf '%s;\n' "${@:2}" | psql -AtXq -v ON_ERROR_STOP=1 -h "$dir/$1" -U postgres; }
is_synchronous() { [[ $(admin "$(primary)" "SELECT sync_state FROM pg_stat_replication WHERE state = 'streaming'") == sync ]]; }
wait_for_standbys() { admin "$1" "ALTER SYSTEM SET synchronous_standby_names = '$2'" 'SELECT pg_reload_conf()' >/dev/null; }

# Waiting for the disk to have each of the thousand new files would take longer than all the rest of `up`. Commits do wait.
make_data() { # NODE TOOLS
  if [[ $EUID -eq 0 ]]; then chown postgres: "$dir/$1"; fi
  if [[ $1 == "$(primary)" ]]; then
    "${as_postgres[@]}" "$2/initdb" --pgdata="$dir/$1/data" --username=postgres --auth=trust --encoding=UTF8 --no-sync \
      --no-instructions || return
    if is_node postgres-2; then cat "$top/deployments/postgres/replication.conf" >>"$dir/$1/data/postgresql.conf"; fi
  else
    "${as_postgres[@]}" "$2/pg_basebackup" --pgdata="$dir/$1/data" --write-recovery-conf --checkpoint=fast --no-sync \
      --dbname="host='$dir/$(primary)' user=postgres application_name=zkp_standby"
  fi
}

start_postgres() { # NODE
  local folder=$dir/$1 tools is_new=
  tools=$(find /usr/lib/postgresql -path '*/bin/initdb' -printf '%h\n' 2>/dev/null | sort -V | tail -n 1) || true
  [[ -n $tools ]] || fail "there is no PostgreSQL server; scripts/setup installs it"
  ((${#dir} < 80)) || fail "$dir is too long for the path of a socket: set ZKP_CLUSTER_DIR to a shorter one"
  if [[ ! -f $folder/data/PG_VERSION ]]; then
    is_new=1
    make_data "$1" "$tools" >>"$(log_of "$1")" 2>&1 ||
      fail "$1 has no data; see $(log_of "$1"). PostgreSQL's user must be able to reach $dir: see ZKP_CLUSTER_DIR"
  fi
  spawn "$1" "${as_postgres[@]}" "$tools/postgres" -D "$folder/data" -c listen_addresses= -c "unix_socket_directories=$folder"
  # A standby starts by writing each of its files to the disk, which takes long while other programs write too.
  wait_until 180 "PostgreSQL" "$tools/pg_isready" -q -h "$folder"
  if [[ -n $is_new && $1 == "$(primary)" ]]; then
    "$tools/createuser" -h "$folder" -U postgres zkp_user
    "$tools/createdb" -h "$folder" -U postgres --owner=zkp_user zkp_network
  elif [[ -n $is_new ]]; then
    wait_for_standbys "$(primary)" zkp_standby
    wait_until 30 "the standby is synchronous" is_synchronous
  fi
}

want_plain_database() { if is_node proxy-api-gateway || is_node postgres-2; then fail "there are proxies or a standby already"; fi; }
want_standby() { [[ $1 == postgres* && $1 != "$(primary)" ]] || fail "expected the server that is not the primary, got $1"; }

standby() {
  want_plain_database
  make_folder
  printf '%s\n' postgres postgres-2 "${nodes[@]:1}" | save_nodes
}

promote() {
  want_standby "$1"
  wait_for_standbys "$1" ''
  [[ $(admin "$1" 'SELECT pg_promote()') == t ]] || fail "$1 was not promoted; see $(log_of "$1")"
  echo "$1" >"$dir/primary"
}

follow() {
  want_standby "$1"
  stop_node "$1"
  # PostgreSQL respects the lock of a killed server until the system has reaped its process.
  rm -rf "${dir:?}/$1/data" "$dir/$1/.s.PGSQL.5432.lock"
  start_node "$1"
}
