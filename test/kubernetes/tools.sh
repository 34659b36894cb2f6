# shellcheck shell=bash
# The programs and the store of images for the tests of Kubernetes. All clones share them, in ~/.cache/zkp-network. Sourced.
source "$(dirname "${BASH_SOURCE[0]}")/../../scripts/lib/conda.sh"
cache=$conda_folder
PATH=$cache/helm-4/bin:$cache/kubernetes-node-1.34/bin:$PATH:/usr/sbin
export HELM_3=$cache/helm-3/bin/helm

install_helm() { from_conda helm-4 kubernetes-helm=4.2 kubernetes-client=1.34 && from_conda helm-3 kubernetes-helm=3.19; }

install_traefik() { from_conda traefik traefik; }

# Debian's Prometheus cannot discover pods.
install_node() { from_conda kubernetes-node-1.34 kubernetes-server=1.34 etcd coredns crane prometheus traefik; }

in_store() { buildah --root "$cache/images" --runroot /run/zkp-network-images --storage-driver overlay "$@"; }
