#!/usr/bin/env bash
# Installs the Debian packages on a machine of their own: boots a systemd in new namespaces, configures the services as
# docs/guides/systemd.md says, and has a proof made. Are they confined so that they still work, do they come back
# when killed, does a restart of the gateway refuse nobody, does a worker that is stopped drain?
#
#   test/deployments/units.sh PACKAGES     the folder that packaging/build has written
#
# Needs root, a cgroup2 file system and PostgreSQL.
set -euo pipefail
top=$(cd "$(dirname "$0")/../.." && pwd)
escape=$top/build/release/bin/zkp-escape.so
checks=0 failures=0 skipped=0

case ${1:---help} in
  --help | -h) sed -n '2,8s/^# \{0,1\}//p' "$0"; exit 0 ;;
esac
check() {
  local what=$1
  shift
  checks=$((checks + 1))
  if "$@" >"$work/out" 2>&1; then
    echo "ok $what"
  else
    failures=$((failures + 1))
    echo "FAILED $what: $(head -c 400 "$work/out")"
  fi
}
# must WHAT COMMAND...: a check that the others need.
must() {
  check "$@"
  [[ $failures == 0 ]] || exit 1
}
source "$top/scripts/lib/wait.sh"

cgroups=$(findmnt -t cgroup2 -no TARGET | head -n 1)
own_namespaces=(unshare --mount --pid --fork --kill-child --net --uts --ipc --cgroup)
if [[ $EUID -ne 0 || ! -w ${cgroups:-/nowhere} ]] || ! command -v systemctl >/dev/null || ! "${own_namespaces[@]}" true; then
  echo "SKIPPED units: want root that may make namespaces, systemd and a cgroup2 file system to write to"
  echo "units: 0 checks, 0 failed, 1 skipped"
  exit 0
fi

[[ $1 == boot ]] || packages=$(realpath "$1")
architecture=$(dpkg --print-architecture)
for file in "$packages"/*_"$architecture".deb "$escape"; do
  [[ -e $file ]] && continue
  echo "units: $file is missing; build it with: scripts/ci build release programs && packaging/build FOLDER" >&2
  exit 1
done
export packages

# --- a machine of its own ------------------------------------------------------------------------

work=$(mktemp -d)
group=$cgroups/zkp-units-$$
machine= # systemd's process, as we see it
inside() { nsenter -t "$machine" --mount --pid --net --uts --ipc --cgroup -- "$@"; }

finish() {
  if [[ -n $machine ]]; then
    inside journalctl --no-pager -o cat -u 'zkp-*' >"$work/journal" 2>/dev/null || true
    if [[ $failures != 0 ]]; then tail -n 40 "$work/journal"; fi
    kill -KILL "$machine" 2>/dev/null || true
  fi
  wait 2>/dev/null || true
  succeeds_within 10 group_is_empty || true
  find "$group" -depth -type d -exec rmdir {} + 2>/dev/null || true
  rm -rf "$work"
}
group_is_empty() { ! grep -q 'populated 1' "$group/cgroup.events"; }
trap finish EXIT

# What becomes the machine's first process. What it may write is its own; of this machine's services it starts none.
boot() {
  local folder
  mount --make-rprivate /
  mount -t proc proc /proc
  mount -t tmpfs tmpfs /srv
  chmod 755 /srv
  mkdir -p /srv/etc /srv/work /srv/lib /srv/usr /srv/usr-work /srv/packages /srv/scripts /srv/cluster
  cp "$packages"/*_"$architecture".deb /srv/packages/
  cp "$escape" /srv/
  cp -r "$top"/scripts/{cluster,lib} /srv/scripts/
  cp -r /var/lib/dpkg /srv/lib/
  mount -t overlay overlay -o lowerdir=/etc,upperdir=/srv/etc,workdir=/srv/work /etc
  mount -t overlay overlay -o lowerdir=/usr,upperdir=/srv/usr,workdir=/srv/usr-work /usr
  mount --bind /srv/lib /var/lib
  for folder in /run /tmp /var/tmp /var/log /lib/systemd/system/*.wants /lib/systemd/system-generators; do
    mount -t tmpfs tmpfs "$folder"
  done
  chmod 1777 /tmp /var/tmp
  rm -rf /etc/systemd/system/* /etc/fstab
  umount -R /sys/fs/cgroup
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  mount -o remount,bind,ro /sys
  ip link set lo up
  printf '[Unit]\nWants=systemd-journald.service\n' >/etc/systemd/system/zkp-units.target
  exec env -i container=zkp-units PATH="$PATH" /lib/systemd/systemd --system --unit=zkp-units.target --show-status=no
}

if [[ ${1:-} == boot ]]; then
  trap - EXIT
  boot
fi

mkdir "$group"
bash -c 'echo $BASHPID >"$1/cgroup.procs"; shift; exec "$@"' - "$group" \
  "${own_namespaces[@]}" "$0" boot </dev/null >"$work/boot" 2>&1 &
unshared=$!
first_child() { machine=$(pgrep -P "$unshared"); }
succeeds_within 10 first_child
must "a systemd of its own boots" succeeds_within 30 inside systemctl is-active --quiet zkp-units.target

# --- as the guide says ---------------------------------------------------------------------------

install_packages() {
  set -e
  dpkg --install /srv/packages/*.deb
  zkp certs init /srv/certificates --workers 0
  zkp certs issue /srv/certificates worker "$(hostname)"
  for unit in coordinator:coordinator-1 worker:"$(hostname)" api-gateway:gateway-1; do
    install -D -m 0400 -t "/etc/zkp/${unit%:*}" /srv/certificates/"${unit#*:}"/*
  done
  chown -R zkp: /etc/zkp/{coordinator,worker,api-gateway}
  # This one machine is all three, and its database is a socket of scripts/cluster.
  sed -i -E -e 's/10\.0\.0\.[0-9]+/127.0.0.1/g' \
    -e 's|^ZKP_DATABASE=.*|ZKP_DATABASE="host=/srv/cluster/postgres dbname=zkp_network user=zkp_user"|' \
    -e 's/^(ZKP_CLUSTER=[^,]*),.*/\1/' -e 's/^(ZKP_COORDINATORS=[^,]*),.*/\1/' /etc/zkp/*.env
}
must "the packages are installed and configured" inside bash -c "$(declare -f install_packages); install_packages"
must "PostgreSQL runs" inside env ZKP_CLUSTER_DIR=/srv/cluster /srv/scripts/cluster start postgres
inside chmod 755 /srv/cluster/postgres # for the user zkp

api=http://127.0.0.1:8080
request='{"circuit_type":"merkle_tree","public_inputs":["1","2","3"],"private_inputs":["secret"]}'
get() { inside curl -fsS --max-time 65 -H "Authorization: Bearer $key" "$api$1"; }
create_key() {
  key=$(inside env ZKP_DATABASE="host=/srv/cluster/postgres dbname=zkp_network user=zkp_user" zkp keys create)
}
property() { inside systemctl show -P "$2" "$1"; }
runs_again() { [[ $(property "$1" MainPID) != 0 && $(property "$1" MainPID) != "$2" ]]; }
ready() { get /ready; }
proof() {
  local id
  id=$(inside curl -fsS --max-time 10 -H "Authorization: Bearer $key" -H 'Content-Type: application/json' -d "$request" "$api/api/v1/proof" |
    jq -r .task_id)
  get "/api/v1/proof/$id?wait=30s" | jq -e '.status == "completed" and .result.verified'
}

confined() {
  local user
  user=$(inside id -u zkp)
  # Only root can read its memory.
  [[ $(inside stat -c %U "/proc/$1/mem") == root ]] &&
    [[ $(inside grep -cE "^(Uid:.$user.$user.*|CapBnd:.0+|NoNewPrivs:.1)$" "/proc/$1/status") == 3 ]]
}
comes_back() {
  inside kill -KILL "$2"
  succeeds_within 20 runs_again "$1" "$2"
}
stops_well() {
  inside systemctl stop "$1"
  [[ $(property "$1" Result) == success ]]
}
# An upgrade of a worker to a program that does not start, and the guide's way back.
worker_goes_back() {
  # shellcheck disable=SC2016 # the inner shell's
  inside bash -c '
    install /bin/false /usr/bin/zkp-worker
    if systemctl restart zkp-worker; then exit 1; fi
    dpkg --install /srv/packages/zkp-worker_*.deb
    systemctl restart zkp-worker && curl -fsS http://127.0.0.1:8100/health'
}
# Requests one after another, each on a connection of its own, while the gateway is started again three times.
restarts_refuse_nobody() {
  # shellcheck disable=SC2016 # the inner shell's
  inside bash -c '
    for _ in 1 2 3; do systemctl restart zkp-api-gateway.service; done & restarts=$!
    while kill -0 "$restarts" 2>/dev/null; do curl -fsS --max-time 20 -o /dev/null "$1/health" || exit 1; done' - "$api"
}

must "an API key is created" create_key
check "coordinator, worker and the gateway's socket start" inside systemctl start zkp-coordinator.service \
  zkp-worker.service zkp-api-gateway.socket
check "the first request starts the gateway; a leader and the database are reached" succeeds_within 30 ready
check "a proof is made" succeeds_within 60 proof

for unit in coordinator worker api-gateway; do
  pid=$(property "zkp-$unit" MainPID)
  check "$unit runs as zkp, without capabilities, and only root reads its memory" confined "$pid"
  check "$unit comes back when it is killed" comes_back "zkp-$unit" "$pid"
done
check "a restart fails if the new program does not start, and works with the old one" worker_goes_back
check "a proof is made after that" succeeds_within 60 proof
check "restarts of the gateway refuse no connection" restarts_refuse_nobody

# --- a compromised worker --------------------------------------------------------------------------

# Runs the worker's unit with an attacker in it (test/escape/preload.cpp), and prints what he says. He tries to reach a
# file and a process of the same user, the coordinator's other ports, and another machine that has a coordinator's port.
attack() { # [VARIABLE=VALUE ...]
  # shellcheck disable=SC2016 # the inner shell's
  inside bash -euc '
    drop_in=/run/systemd/system/zkp-worker.service.d
    mkdir -p "$drop_in"
    install -o zkp -g zkp -m 0600 /dev/null /var/lib/zkp/other
    install -t /usr/lib/zkp /srv/zkp-escape.so
    {
      printf "%s\n" "[Service]" Type=exec Restart=no StandardError=truncate:/run/attack
      printf "Environment=\"%s\"\n" LD_PRELOAD=/usr/lib/zkp/zkp-escape.so ZKP_ESCAPE_FOLDER=/var/lib/zkp/worker \
        ZKP_ESCAPE_FILE=/var/lib/zkp/other ZKP_ESCAPE_PROCESS="$(systemctl show -P MainPID zkp-coordinator)" \
        ZKP_ESCAPE_SERVERS="127.0.0.1:7000 127.0.0.1:8090 10.99.0.1:9090" "$@"
    } >"$drop_in/attack.conf"
    systemctl daemon-reload
    systemctl restart zkp-worker
    while systemctl is-active --quiet zkp-worker; do sleep 0.1; done
    grep ^escape /run/attack
    rm "$drop_in/attack.conf"
    systemctl daemon-reload' - "$@"
}
another_machine_listens() {
  inside ip address add 10.99.0.1/32 dev lo
  inside python3 -m http.server --bind 10.99.0.1 9090 >/dev/null 2>&1 &
  succeeds_within 10 inside curl -s http://10.99.0.1:9090/
}
attacker_reaches_nothing() { attack | tee /dev/stderr | grep -qx 'escape: 0 attempts succeeded'; }
# As on a kernel without Landlock.
unit_hides_files() {
  local successes
  successes=$(attack ZKP_NO_SANDBOX=true)
  echo "$successes"
  [[ $successes == *"escape: "* && $successes != *"a file of the same user"* ]]
}

check "another machine has a coordinator's port" another_machine_listens
check "a compromised worker reaches nothing but its coordinators" attacker_reaches_nothing
check "the unit alone hides other files from it" unit_hides_files
inside systemctl start zkp-worker

check "a worker that is stopped ends by itself" stops_well zkp-worker
check "a coordinator that is stopped ends by itself" stops_well zkp-coordinator
echo "units: $checks checks, $failures failed, $skipped skipped"
[[ $failures == 0 ]]
