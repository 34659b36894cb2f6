{{/*
Returns a Job that runs a script against Kubernetes' API, with its account, its rights and its network policy. Takes a
map with: root; name, which is also that of the script; rules, of its Role; env; job, further fields of the Job's spec;
and hook, the events of Helm at which it runs, or nothing for an ordinary Job.
*/}}
{{- define "zkp.job" -}}
{{- $name := print "zkp-" .name }}
{{- $annotations := dict }}
{{- if .hook }}
  {{- $annotations = dict "helm.sh/hook" .hook "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- end }}
{{- $metadata := dict "name" $name "labels" (include "zkp.labels" .name | fromYaml) "annotations" $annotations }}
{{- $pod := include "zkp.jobPod" . }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- toYaml $metadata | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
  {{- toYaml .rules | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .root.Release.Namespace }}}
{{- if .root.Values.networkPolicies.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "zkp.labels" .name | nindent 6 }}
  policyTypes: [Egress]
  # The API server's address and port differ between clusters.
  egress: [{}]
{{- end }}
{{- if .hook }}
  {{- $_ := merge $annotations (dict "helm.sh/hook-weight" "1" "helm.sh/hook-output-log-policy" "hook-failed") }}
{{- else }}
  {{- /* Each revision has a new Job. Argo CD counts no revisions, and so it must replace the Job. */}}
  {{- $_ := set $metadata "name" (print $name "-" (print $pod .root.Release.Revision | sha256sum | trunc 8)) }}
  {{- $_ = set $annotations "argocd.argoproj.io/sync-options" "Force=true,Replace=true" }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- toYaml $metadata | nindent 2 }}
spec:
  {{- toYaml .job | nindent 2 }}
  template:
    {{- $pod | nindent 4 }}
{{- end }}

{{- define "zkp.jobPod" -}}
metadata:
  labels:
    {{- include "zkp.labels" .name | nindent 4 }}
    # A service mesh's sidecar would keep the Job from ending.
    sidecar.istio.io/inject: "false"
  annotations:
    linkerd.io/inject: disabled
spec:
  serviceAccountName: zkp-{{ .name }}
  restartPolicy: {{ ternary "OnFailure" "Never" (empty .hook) }}
  terminationGracePeriodSeconds: 1
  {{- include "zkp.pod" (list .root .root.Values.gateway 10001) | nindent 2 }}
  {{- with .initContainers }}
  initContainers:
    {{- . | nindent 4 }}
  {{- end }}
  containers:
    - name: {{ .name }}
      {{- include "zkp.script" (list .root "files/api.sh" (printf "files/%s.sh" .name)) | nindent 6 }}
      env:
        {{- include "zkp.extraEnv" . | indent 8 }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
  volumes:
    - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 4Mi}}
{{- end }}
