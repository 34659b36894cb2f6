# shellcheck shell=bash disable=SC2154 # api.sh comes before this file
# Stops the old programs if the new images have a later protocol (decision 7 in docs/decisions). Kubernetes would replace
# them one at a time, but the first new pods wait for the end of all old ones, and never become ready.
apps=/apis/apps/${core#/api/}
is_old="zkp-network/image!=$IMAGE_HASH" is_new="zkp-network/image=$IMAGE_HASH"

# selector WORKLOADS LABEL, with the names of the workloads separated by commas.
selector() { echo "labelSelector=app.kubernetes.io/part-of=zkp-network,app.kubernetes.io/name+in+($1),$2"; }

# count PATTERN prints how often the pattern is in the last answer, whose white space does not count.
count() { tr -d ' \n' <<<"$answer" | { grep -oP "$1" || true; } | wc -l; }

# Gateways and coordinators have the output of --version in the status of an init container. A pod without it counts as older.
has_older_protocol() {
  local protocol current=0
  request GET "$core/pods?$(selector api-gateway,coordinator "$is_old")&fieldSelector=status.phase=Running"
  while read -r protocol; do
    if ((protocol >= $1)); then current=$((current + 1)); fi
  done < <(grep -oP '\\nprotocol \K\d+' <<<"$answer")
  (($(count '"phase":"Running"') > current))
}

# runs WORKLOAD COUNT is true if the program runs in that many new pods.
runs() {
  request GET "$core/pods?$(selector "$1" "$is_new")"
  (($(count '"name":"'"$1"'","state":\{"running"') >= $2))
}

# stop WORKLOADS SECONDS deletes the old pods. The ReplicaSets go first, or they would make the old pods again. Their own
# deletion of the pods would take the whole grace period.
stop() {
  request DELETE "$apps/replicasets?$(selector "$1" "$is_old")&propagationPolicy=Orphan"
  request DELETE "$core/pods?$(selector "$1" "$is_old")&gracePeriodSeconds=$2"
}

protocol=$(zkp-api-gateway --version | sed -n 's/^protocol //p')
if [[ -z $protocol ]] || ! has_older_protocol "$protocol"; then
  echo "No program has an older protocol"
  exit
fi

echo "The old programs serve until a gateway and a coordinator of protocol $protocol have run for five seconds"
for ((seconds = 0; seconds < 5; ++seconds)); do
  runs api-gateway 1 && runs coordinator 1 || seconds=-1
  if (($(count '"reason":"Unschedulable"') > 0)); then # New workers get no tasks yet, but they may have taken the room.
    request DELETE "$core/pods?$(selector "$WORKERS" "$is_new")&fieldSelector=spec.nodeName!=&gracePeriodSeconds=1"
  fi
  sleep 1
done

echo "Stopping the old workers and coordinators. The old gateways still accept tasks"
stop "coordinator,$WORKERS" 1
until runs coordinator $((REPLICAS / 2 + 1)); do sleep 0.2; done
# A ReplicaSet may have made one more pod while it was deleted. The gateways end last, so that a job that starts again
# still finds an old pod.
stop "coordinator,$WORKERS" 1

echo "Stopping the old gateways"
while stop api-gateway 2 && (($(count '"phase":') > 0)); do
  # A Service without ready pods keeps using the ending ones, even just after their addresses have gone. Such a connection
  # would hang for a minute. Without the pods' objects it is refused, and the client tries again.
  request DELETE "$core/pods?$(selector api-gateway "$is_old")&gracePeriodSeconds=0"
  sleep 0.2
done
echo "All old programs have stopped"
