{{/* These checks need only the values. values.schema.json has those of a single value. */}}
{{- define "zkp.checkValues" }}
{{- if not (or .Values.trial .Values.database.existingSecret) }}
  {{- fail "There is no database. Set database.existingSecret, or trial=true. At an upgrade, repeat your values or use --reset-then-reuse-values." }}
{{- end }}

{{- /* A file's 1.0 or 010 is a number that has lost its spelling. An upgrade reuses --set image.tag=8 in that form. */}}
{{- if and (kindIs "float64" .Values.image.tag) (or .Release.IsInstall (ne (floor .Values.image.tag) .Values.image.tag)) }}
  {{- fail "image.tag must be in quotes" }}
{{- end }}

{{- range $name := list "coordinator" "gateway" }}
  {{- $settings := include "zkp.settings" (list $ $name dict) | fromJson }}
  {{- with $settings.resources }}
    {{- if gt (include "zkp.mib" .requests.memory | int64) (include "zkp.mib" .limits.memory | int64) }}
      {{- fail (printf "%s.resources: requests.memory is above limits.memory, which is %s" $name .limits.memory) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if hasKey (.Values.coordinator.env | default dict) "ZKP_CLUSTER" }}
  {{- fail "coordinator.env: with ZKP_CLUSTER, a coordinator that lost its volume would start a cluster again" }}
{{- end }}

{{- include "zkp.checkIngress" . }}
{{- with .Values.networkPolicies }}
  {{- if and (ne (int (.nameServerPort | default 53)) 53) (not .nameServers) }}
    {{- fail "networkPolicies.nameServerPort needs networkPolicies.nameServers" }}
  {{- end }}
{{- end }}
{{- if and .Values.certificates.issuerRef (ne .Values.certificates.source "cert-manager") }}
  {{- fail "certificates.issuerRef needs certificates.source=cert-manager" }}
{{- end }}

{{- with .Values.objectStorage }}
  {{- if ne (eq .credentials "webIdentity") (not (empty (or .webIdentity.roleArn .webIdentity.stsUrl))) }}
    {{- fail "objectStorage: set credentials=webIdentity together with webIdentity.roleArn or webIdentity.stsUrl" }}
  {{- end }}
{{- end }}

{{- $pools := include "zkp.pools" . | fromJson }}
{{- if not $pools }}{{ fail "pools: there must be at least one" }}{{ end }}
{{- $poolWithMemory := dict }}
{{- range $name, $pool := $pools }}
  {{- if and (include "zkp.hasAutoscaler" $) (hasKey $poolWithMemory $pool.memoryMib) }}
    {{- fail (printf "pools: %s and %s have the same memory, so one would get no work" (get $poolWithMemory $pool.memoryMib) $name) }}
  {{- end }}
  {{- $_ := set $poolWithMemory $pool.memoryMib $name }}
  {{- if le (include "zkp.mib" $pool.memoryLimit | int64) (int64 $pool.memoryMib) }}
    {{- fail (printf "pools.%s: memoryLimit must be above memory, which proofs alone may use" $name) }}
  {{- end }}
  {{- if gt (int64 $pool.keyMemoryMib) (int64 $pool.memoryMib) }}
    {{- fail (printf "pools.%s: keyMemory is a part of memory, and cannot be larger" $name) }}
  {{- end }}
  {{- if and $pool.cpuLimit (gt (include "zkp.millicores" $pool.cpu | int64) (include "zkp.millicores" ($pool.cpuLimit | default 0) | int64)) }}
    {{- fail (printf "pools.%s: cpu is above cpuLimit" $name) }}
  {{- end }}
  {{- if gt (int $pool.minReplicas) (int $pool.maxReplicas) }}
    {{- fail (printf "pools.%s: minReplicas is above maxReplicas" $name) }}
  {{- end }}
{{- end }}

{{- with .Values.monitoring }}
  {{- if and .prometheusOperator (not (or .apiKeySecret .openMetrics)) }}
    {{- fail "Prometheus could not read the gateways' metrics. Set monitoring.apiKeySecret, or monitoring.openMetrics=true." }}
  {{- end }}
{{- end }}

{{- range list "coordinator" "api-gateway" "worker" }}
  {{- range include (printf "%s/%s.yaml" $.Template.BasePath .) $ | splitList "\n---\n" }}
    {{- range dig "spec" "template" "spec" "containers" list (fromYaml .) }}
      {{- $container := .name }}
      {{- $seen := dict }}
      {{- range .env }}
        {{- if hasKey $seen .name }}
          {{- fail (printf "env of %s: the chart sets %s itself" $container .name) }}
        {{- end }}
        {{- $_ := set $seen .name true }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
