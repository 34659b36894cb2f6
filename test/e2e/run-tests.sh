#!/usr/bin/env bash
# Runs the tests of a cluster on the one that you have. Starts it if necessary, and leaves it running.
#
#   test/e2e/run-tests.sh [--docker] [JOB ...]    the containers of deployments/docker/docker-compose-cluster.yml
#   test/e2e/run-tests.sh --processes [JOB ...]   the cluster of scripts/cluster
#
# The tests stop and kill nodes, delete the data of coordinator-3, and replace the key for private inputs. Jobs (default: all):
#
#   integration   all nodes are healthy, and one coordinator leads
#   e2e           the way of a task, in seven steps
#   failover      the loss of the leader, of a worker and of the database
#   operations    what operators do
#   secrets       who can read private inputs
#   sandbox       what a compromised worker can reach
set -euo pipefail
cd "$(dirname "$0")/../.."
declare -A subject=([integration]=health [e2e]=task_flow [failover]=failover [operations]=administration [secrets]=secrets [sandbox]=sandbox)

cluster=docker
case ${1:-} in
  --processes | --docker) cluster=${1#--} && shift ;;
  --help | -h) sed -n '2,/^[^#]/s/^# \{0,1\}//p' test/e2e/run-tests.sh && exit ;;
esac
(($# > 0)) || set -- integration e2e failover operations secrets sandbox
files=()
for job; do
  [[ -v subject[$job] ]] || { echo "run-tests: unknown job '$job'; see --help" >&2 && exit 2; }
  files+=("test/e2e/${subject[$job]}_test.py")
done

if [[ $cluster == processes ]]; then scripts/cluster up; fi # builds the programs, unless ZKP_BIN_DIR is set
PATH=$PWD/build/python/bin:$PATH exec python3 -B -m pytest "--cluster=$cluster" "${files[@]}"
