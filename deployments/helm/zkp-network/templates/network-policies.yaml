{{- if .Values.networkPolicies.enabled -}}
# These connections are allowed, and all others are denied:
#
#   clients     -> api-gateway 8080
#   monitoring  -> 8080, 8090, 8100
#   api-gateway -> coordinator 9090, and PostgreSQL
#   worker      -> coordinator 9090
#   coordinator -> coordinator 7000 and 9090, and PostgreSQL
#   all         -> DNS 53, in the cluster or at a private address
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- if .Values.networkPolicies.wholeNamespace }}
  name: default
spec:
  podSelector: {}
  {{- else }}
  name: zkp-network
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/part-of: zkp-network
  {{- end }}
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: kube-dns
        # NodeLocal DNSCache is in the node's network, where no selector finds it. It has a link-local address, or
        # that of the Service kube-dns.
        - ipBlock: {cidr: 169.254.0.0/16}
        - ipBlock: {cidr: 10.0.0.0/8}
        - ipBlock: {cidr: 100.64.0.0/10}
        - ipBlock: {cidr: 172.16.0.0/12}
        - ipBlock: {cidr: 192.168.0.0/16}
        - ipBlock: {cidr: "fc00::/7"}
        # On GKE, Services have these addresses, and the cache may be an ordinary pod.
        - ipBlock: {cidr: 34.118.224.0/20}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
          podSelector:
            matchLabels:
              k8s-app: node-local-dns
      ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
    {{- with .Values.networkPolicies.nameServers }}
    {{- include "zkp.nameServerEgress" (list . ($.Values.networkPolicies.nameServerPort | default 53)) | nindent 4 }}
    {{- end }}
    {{- if .Values.openShift }}
    {{- $peers := fromYamlArray "[{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: openshift-dns}}}]" }}
    {{- include "zkp.nameServerEgress" (list $peers 5353) | nindent 4 }}
    {{- end }}
---
{{ include "zkp.policy" (list "coordinator" "Ingress" "Egress") }}
  ingress:
    - from:
        {{- include "zkp.peer" "coordinator" | nindent 8 }}
      ports:
        - {protocol: TCP, port: 7000}
    - from:
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values: [api-gateway, worker, coordinator]
      ports:
        - {protocol: TCP, port: 9090}
    - from:
        {{- include "zkp.monitoringPeer" . | nindent 8 }}
      ports:
        - {protocol: TCP, port: 8090}
  egress:
    {{- include "zkp.egress" (list "coordinator" 7000 9090) | nindent 4 }}
    {{- include "zkp.databaseEgress" . | nindent 4 }}
    {{- include "zkp.items" .Values.networkPolicies.coordinatorEgress | nindent 4 }}
---
{{ include "zkp.policy" (list "api-gateway" "Ingress" "Egress") }}
  ingress:
    - ports:
        - {protocol: TCP, port: 8080}
      {{- if or (not .Values.ingress.host) .Values.monitoring.openMetrics }}
      from:
        {{- include "zkp.items" .Values.networkPolicies.clients | nindent 8 }}
        {{- include "zkp.monitoringPeer" . | nindent 8 }}
      {{- end }}
  egress:
    {{- include "zkp.egress" (list "coordinator" 9090) | nindent 4 }}
    {{- include "zkp.databaseEgress" . | nindent 4 }}
    {{- include "zkp.items" .Values.networkPolicies.gatewayEgress | nindent 4 }}
---
{{ include "zkp.policy" (list "worker" "Ingress" "Egress") }}
  {{- include "zkp.workerRules" . | nindent 2 }}
{{- end }}
