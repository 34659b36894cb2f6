{{- include "zkp.checkValues" . }}

{{- /* These checks look at the cluster. `helm template` sees none, and skips them. */}}
{{- $namespace := .Release.Namespace }}
{{- $fixed := dict
    "coordinator.replicas" (toString .Values.coordinator.replicas)
    "coordinator.storageClass" (.Values.coordinator.storageClass | default "")
    "certificates.source" (ternary "cert-manager" "chart or existing" (eq .Values.certificates.source "cert-manager"))
    "database" (ternary "existing" "trial" (empty (include "zkp.hasTrialDatabase" .))) }}
{{- $coordinatorPod := include "zkp.coordinatorPod" . | fromYaml | toJson | sha256sum }}

{{- $secrets := compact (list .Values.database.existingSecret) }}
{{- if eq .Values.certificates.source "existing" }}
  {{- $secrets = concat $secrets (list "coordinator-keys" "worker-keys" "gateway-keys") }}
  {{- if .Values.toolbox }}{{ $secrets = append $secrets "operator-keys" }}{{ end }}
{{- end }}
{{- if eq (include "zkp.storageCredentials" (list . "gateway")) "secret" }}
  {{- $secrets = append $secrets .Values.objectStorage.existingSecret }}
{{- end }}
{{- /* Each namespace has this map, so it shows that Helm sees the cluster. */}}
{{- if lookup "v1" "ConfigMap" $namespace "kube-root-ca.crt" }}
  {{- range $secrets }}
    {{- $secret := lookup "v1" "Secret" $namespace . }}
    {{- if not $secret }}{{ fail (printf "The Secret %s is missing in the namespace %s." . $namespace) }}{{ end }}
    {{- if and (eq . $.Values.database.existingSecret) (not (dig "data" "url" "" $secret)) }}
      {{- fail (printf "The Secret %s has no key `url`." .) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- $record := lookup "v1" "ConfigMap" $namespace "zkp-installation" }}
{{- $release := dig "metadata" "annotations" "meta.helm.sh/release-name" .Release.Name $record }}
{{- if ne $release .Release.Name }}
  {{- fail (printf "A namespace holds one network, and %s has the release %s." $namespace $release) }}
{{- end }}

{{- $installed := $record.data }}
{{- $coordinators := lookup "apps/v1" "StatefulSet" $namespace "coordinator" }}
{{- range dig "spec" "volumeClaimTemplates" list $coordinators }}
  {{- $size := .spec.resources.requests.storage }}
  {{- if ne (include "zkp.mib" $size) (include "zkp.mib" (include "zkp.coordinatorDisk" $)) }}
    {{- fail (printf "coordinator.disk is '%s', and an upgrade cannot change it to '%s'. See 'Start again' in docs/guides/kubernetes.md." $size (include "zkp.coordinatorDisk" $)) }}
  {{- end }}
{{- end }}
{{- if and $installed $coordinators }}
  {{- range $name, $value := $fixed }}
    {{- if ne (get $installed $name) $value }}
      {{- fail (printf "%s is '%s', and an upgrade cannot change it to '%s'. See 'Start again' in docs/guides/kubernetes.md." $name (get $installed $name) $value) }}
    {{- end }}
  {{- end }}

  {{- /* Kubernetes first replaces the last coordinator, even while another one is down. */}}
  {{- $count := int .Values.coordinator.replicas }}
  {{- $majority := add1 (div $count 2) }}
  {{- $ready := list }}
  {{- $missing := list }}
  {{- range include "zkp.eachCoordinator" (list . "NAME") | splitList "," }}
    {{- $isReady := false }}
    {{- range dig "status" "conditions" list (lookup "v1" "Pod" $namespace .) }}
      {{- $isReady = or $isReady (and (eq .type "Ready") (eq .status "True")) }}
    {{- end }}
    {{- if $isReady }}{{ $ready = append $ready . }}{{ else }}{{ $missing = append $missing . }}{{ end }}
  {{- end }}
  {{- $endsMajority := and (eq (len $ready) (int $majority)) (has (print "coordinator-" $count) $ready) }}
  {{- if and $endsMajority (ne $installed.coordinatorPod $coordinatorPod) (ne (int .Values.coordinator.forceRevision) .Release.Revision) }}
    {{- fail (printf "%s is not ready, so replacing another coordinator would stop all proofs. Repair it first, or set coordinator.forceRevision=%d." (join " and " $missing) .Release.Revision) }}
  {{- end }}
{{- end -}}
# The next upgrade compares its values with these.
apiVersion: v1
kind: ConfigMap
metadata:
  name: zkp-installation
  labels:
    app.kubernetes.io/part-of: zkp-network
data:
  {{- toYaml $fixed | nindent 2 }}
  coordinatorPod: {{ quote $coordinatorPod }}
