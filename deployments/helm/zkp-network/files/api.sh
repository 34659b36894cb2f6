# shellcheck shell=bash
# A client of Kubernetes' API for the chart's jobs. It uses openssl, because the images have no other client for TLS.
set -euo pipefail
export LC_ALL=C
account=/var/run/secrets/kubernetes.io/serviceaccount
core=/api/v1/namespaces/$(<"$account/namespace")

fail() {
  echo "$*" >&2
  exit 1
}

# The server's certificate must name one of these addresses. Some test clusters give pods that certificate itself in
# place of a CA, and then its own addresses count too.
mapfile -t server_addresses < <(
  echo "$KUBERNETES_SERVICE_HOST"
  openssl x509 -in "$account/ca.crt" -noout -ext subjectAltName 2>/dev/null | grep -oP 'IP Address:\K[^,]+'
)

# send METHOD PATH BODY ADDRESS prints the response.
send() {
  local check=-verify_hostname
  if [[ $4 == *:* || $4 != *[a-z]* ]]; then check=-verify_ip; fi
  printf '%s\r\n' "$1 $2 HTTP/1.0" "Authorization: Bearer $(<"$account/token")" "Content-Type: application/json" \
    "Content-Length: ${#3}" "" | cat - <(printf %s "$3") |
    timeout 20 openssl s_client -quiet -verify_quiet -verify_return_error "$check" "$4" -CAfile "$account/ca.crt" \
      -no-CApath -no-CAstore -connect "[$KUBERNETES_SERVICE_HOST]:$KUBERNETES_SERVICE_PORT" 2>/tmp/connection
}

# request METHOD PATH [BODY] sets $answer. It returns false if the object to read or delete is missing, or if the one to
# create exists. It repeats the request while the server is unavailable, and ends the job after any other error.
request() {
  local address status
  for _ in {1..10}; do
    for address in "${server_addresses[@]}"; do
      answer=$(send "$1" "$2" "${3:-}" "$address") || true
      status=${answer:9:3}
      case $1/$status in
        */20?) return 0 ;;
        GET/404 | DELETE/404 | POST/409) return 1 ;;
        */ | */429 | */5??) ;;
        *) fail "$1 $2: status $status, $(grep -oP '"message":"(\\.|[^"])*"' <<<"$answer")" ;;
      esac
    done
    sleep 2
  done
  fail "$1 $2: Kubernetes' API is unavailable: ${status:-$(</tmp/connection)}"
}

exists() { request GET "$core/$1"; }
