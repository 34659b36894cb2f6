# All programs -> the storage. Name only its addresses, because workers have the private inputs.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: object-storage
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/part-of: zkp-network
  policyTypes: [Egress]
  egress:
    - to:
        # With Cilium, ipBlock matches no pod. For a storage in this cluster, name it like this:
        # - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: minio}}
        #   podSelector: {matchLabels: {app: minio}}
        - ipBlock: {cidr: 192.0.2.0/24}
      ports:
        - {protocol: TCP, port: 443}
