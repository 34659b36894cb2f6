{{/* The templates of this file are the parts of network policies. */}}

{{/* Takes the name of a workload, and returns the peer for its pods. */}}
{{- define "zkp.peer" -}}
- podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ . }}
{{- end }}

{{- define "zkp.monitoringPeer" -}}
- namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: {{ quote .Values.monitoring.namespace }}
{{- end }}

{{/* Takes (list WORKLOAD PORT ...), and returns the rule for connections to these ports of that workload. */}}
{{- define "zkp.egress" -}}
- to:
    {{- include "zkp.peer" (first .) | nindent 4 }}
  ports:
    {{- range rest . }}
    - {protocol: TCP, port: {{ . }}}
    {{- end }}
{{- end }}

{{/* Takes (list PEERS PORT), and returns the rule for these name servers. */}}
{{- define "zkp.nameServerEgress" -}}
- to: {{ toJson (index . 0) }}
  ports:
    - {protocol: UDP, port: {{ index . 1 }}}
    - {protocol: TCP, port: {{ index . 1 }}}
{{- end }}

{{- define "zkp.databaseEgress" -}}
{{- if include "zkp.hasTrialDatabase" . -}}
{{ include "zkp.egress" (list "postgres" 5432) }}
{{- else -}}
# Without `to`, this allows PostgreSQL at any address.
- ports:
    - {protocol: TCP, port: {{ .Values.database.port }}}
  {{- with .Values.database.to }}
  to:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes (list NAME DIRECTION ...), and begins the policy for the pods of that workload. */}}
{{- define "zkp.policy" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ first . }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ first . }}
  policyTypes: [{{ join ", " (rest .) }}]
{{- end }}

{{- define "zkp.workerRules" -}}
ingress:
  - from:
      {{- include "zkp.monitoringPeer" . | nindent 6 }}
    ports:
      - {protocol: TCP, port: 8100}
egress:
  {{- include "zkp.egress" (list "coordinator" 9090) | nindent 2 }}
{{- end }}

{{/* Takes (list NAME PEER), and returns a policy that lets that peer ask the coordinators. */}}
{{- define "zkp.coordinatorPolicyFor" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: coordinator-for-{{ index . 0 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: coordinator
  policyTypes: [Ingress]
  ingress:
    - from:
        {{- index . 1 | nindent 8 }}
      ports:
        - {protocol: TCP, port: 9090}
{{- end }}

{{- define "zkp.gatewaysAndCoordinators" -}}
matchExpressions:
  - {key: app.kubernetes.io/name, operator: In, values: [api-gateway, coordinator]}
{{- end }}
