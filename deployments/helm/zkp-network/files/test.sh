# shellcheck shell=bash
# Asks the network for a proof, with an API key that lasts as long as this test, and verifies the proof here.
set -euo pipefail
cd /tmp
# The network policies admit a new pod only after some seconds.
for _ in 1 2 3 4 5; do
  if zkp keys list >/dev/null 2>&1; then break; fi
  sleep 1
done
answer=$(zkp keys create --project helm-test --label "helm test" --json 2>messages) || { cat messages >&2 && exit 1; }
member() { grep -oP "\"$1\": *\"\\K[^\"]+" <<<"$answer"; }
trap 'zkp keys revoke "$(member id)" >/dev/null' EXIT
ZKP_API_KEY=$(member key) zkp proof submit test --public 1 --deadline 600 --output proof >/dev/null
cat proof/proof.json
zkp groth16 verify proof/verification_key.json proof/public.json proof/proof.json
echo "The network has made a verified proof"
