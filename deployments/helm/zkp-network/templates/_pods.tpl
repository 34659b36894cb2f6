{{/* The templates of this file are the parts that several pods have. */}}

{{/* Takes the name of a workload. */}}
{{- define "zkp.labels" -}}
app.kubernetes.io/name: {{ . }}
app.kubernetes.io/part-of: zkp-network
{{- end }}

{{/* Takes (list SETTINGS PORT). */}}
{{- define "zkp.annotations" -}}
{{- $scrape := dict "prometheus.io/scrape" "true" "prometheus.io/port" (index . 1) "prometheus.io/path" "/metrics" }}
{{- toYaml (mergeOverwrite $scrape ((index . 0).annotations | default dict)) }}
{{- end }}

{{/* Takes (list $ SETTINGS USER), and returns the fields that all pods have. USER is the id that the image has. */}}
{{- define "zkp.pod" -}}
{{- $values := (index . 0).Values }}
{{- $ids := dict }}
{{- if not $values.openShift }}{{ $ids = dict "runAsUser" (index . 2) "runAsGroup" (index . 2) "fsGroup" (index . 2) }}{{ end -}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  {{- range $name := list "runAsUser" "runAsGroup" "fsGroup" }}
  {{- $id := dig $name (get $ids $name) ($values.podSecurityContext | default dict) }}
  {{- if ne (toString $id) "" }}
  {{ $name }}: {{ int64 $id }}
  {{- end }}
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- with $values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with (index . 1).scheduling }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "zkp.confinement" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* Takes (list $ PROGRAM), and returns the fields that all containers of our images have. */}}
{{- define "zkp.container" -}}
{{- $root := index . 0 -}}
image: {{ include "zkp.imageWithTag" (list $root (index . 1) (include "zkp.tag" $root)) }}
{{- with $root.Values.image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{ include "zkp.confinement" . }}
{{- end }}

{{/* Takes (list DEFAULTS OVERRIDES), and returns a container's resources. */}}
{{- define "zkp.resources" -}}
resources:
  {{- mergeOverwrite (index . 0 | fromYaml) (index . 1 | default dict) | toYaml | nindent 2 }}
{{- end }}

{{/* The resources of a container that mostly waits. */}}
{{- define "zkp.smallResources" -}}
{{ include "zkp.resources" (list "{requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 128Mi}}" .Values.auxiliaryResources) }}
{{- end }}

{{/* Takes (list $ PROGRAM), and returns an init container whose status has the program's protocol. The job `upgrade` reads it. */}}
{{- define "zkp.version" -}}
- name: version
  {{- include "zkp.container" . | nindent 2 }}
  command: [sh, -c, {{ index . 1 }} --version >/dev/termination-log]
  {{- include "zkp.smallResources" (first .) | nindent 2 }}
{{- end }}

{{/* Takes (list $ SCRIPT ...), and returns the fields of a container that runs these files of the chart. */}}
{{- define "zkp.script" -}}
{{- $root := first . -}}
{{ include "zkp.container" (list $root "zkp-api-gateway") }}
{{ include "zkp.smallResources" $root }}
terminationMessagePolicy: FallbackToLogsOnError
command:
  - bash
  - -c
  - |
    {{- range rest . }}
    {{- $root.Files.Get . | trim | replace "$$" "$$$$" | nindent 4 }}
    {{- end }}
{{- end }}

{{/* Takes the settings of a program, and returns the variables that the user has added. */}}
{{- define "zkp.extraEnv" -}}
{{- range $name, $value := .env }}
- name: {{ quote $name }}
  {{- if kindIs "map" $value }}
  valueFrom: {{ toJson $value.valueFrom }}
  {{- else }}
  value: {{ include "zkp.literal" $value }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes a list, which may be empty, and returns its items. */}}
{{- define "zkp.items" -}}
{{ with . }}{{ toYaml . }}{{ end }}
{{- end }}

{{/* Takes (list SETTINGS MIB), and returns the source of a volume that ends with its pod. */}}
{{- define "zkp.disk" -}}
{{- $settings := index . 0 }}
{{- if include "zkp.isOnNodeDisk" . -}}
emptyDir:
  sizeLimit: {{ include "zkp.size" (index . 1) }}
{{- else -}}
ephemeral:
  volumeClaimTemplate:
    spec:
      accessModes: [ReadWriteOnce]
      {{- with $settings.storageClass }}
      storageClassName: {{ quote . }}
      {{- end }}
      resources:
        requests:
          storage: {{ include "zkp.size" (index . 1) }}
{{- end }}
{{- end }}

{{/* Takes the same, and is not empty if that volume is an emptyDir. */}}
{{- define "zkp.isOnNodeDisk" -}}
{{- $kind := (index . 0).volume }}
{{- if or (eq $kind "emptyDir") (and (eq $kind "auto") (le (int64 (index . 1)) 9216)) }}true{{ end }}
{{- end }}

{{- define "zkp.databaseEnv" -}}
- name: ZKP_DATABASE
  valueFrom:
    secretKeyRef:
      name: {{ include "zkp.databaseSecret" . }}
      key: url
{{- end }}

{{- define "zkp.databaseMount" -}}
- name: database
  mountPath: /run/secrets/database
  readOnly: true
{{- end }}

{{- define "zkp.databaseVolume" -}}
# This is the database's CA, for sslrootcert= in the URL.
- name: database
  secret:
    secretName: {{ include "zkp.databaseSecret" . }}
    items:
      - {key: ca.crt, path: ca.crt}
    optional: true
{{- end }}
