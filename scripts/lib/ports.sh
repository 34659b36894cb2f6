# shellcheck shell=bash
# The ports of a cluster of scripts/cluster. ZKP_CLUSTER_PORT is the port of the HTTP API, and all
# other ports follow from it. With ZKP_CLUSTER_DEFAULT_COORDINATORS, the coordinators have their default ports all the same.
default_port=8080

# port_of NODE [http|grpc|raft]: fails if the node has no such port.
port_of() {
  local first=$ZKP_CLUSTER_PORT number=${1##*-}
  if [[ $1 == coordinator-* && -n ${ZKP_CLUSTER_DEFAULT_COORDINATORS:-} ]]; then first=$default_port; fi
  local raft=$((first + 13)) grpc=$((first + 16)) s3=$((first + 92)) max_workers=70
  if ((first == default_port)); then raft=7000 grpc=9090 s3=8333 max_workers=9999; fi
  case $1/${2:-http} in
    api-gateway*/http | listener/http) echo "$first" ;;
    spare-[1-9]/http) echo $((first + number)) ;;
    coordinator-[1-3]/http) echo $((first + 9 + number)) ;;
    coordinator-[1-3]/raft) echo $((raft + number - 1)) ;;
    coordinator-[1-3]/grpc) echo $((grpc + number - 1)) ;;
    worker-*/http) [[ $number =~ ^[1-9][0-9]{0,3}$ ]] && ((number <= max_workers)) && echo $((first + 20 + number)) ;;
    s3/http) echo "$s3" ;; # the first of four
    s3/grpc) # the first of four
      # SeaweedFS names sockets in /tmp after these ports. If they were equal, clusters in two network namespaces would mix.
      if ((first != default_port)); then echo $((s3 + 4)); else echo $((20000 + $(cksum <<<"${dir:-}" | cut -d' ' -f1) % 3000 * 4)); fi
      ;;
    *) return 1 ;;
  esac
}

# ports_of NODE ...: all ports that these nodes open. Gateways use the socket of the listener.
ports_of() {
  local node kind port
  for node; do
    case $node in
      coordinator-*) for kind in http grpc raft; do port_of "$node" "$kind"; done ;;
      listener | worker-*) port_of "$node" ;;
      s3) for port in $(port_of s3) $(port_of s3 grpc); do seq "$port" $((port + 3)); done ;;
    esac
  done
}

# taken_port PORT ...: prints the first one on which a program listens at 127.0.0.1, and fails if there is none.
taken_port() {
  local port hexadecimal sockets
  (($# > 0)) || return 1
  sockets=$(grep -hsoE ' (0+|0*(FFFF0000)?0100007F):[0-9A-F]{4} 0+:0000 0A ' /proc/net/tcp{,6}) || true
  for port; do
    printf -v hexadecimal %04X "$port"
    if [[ $sockets == *":$hexadecimal "* ]]; then echo "$port" && return; fi
  done
  return 1
}
