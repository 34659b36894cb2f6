{{/* The templates of this file compute settings from the values. Those that return a map return it as JSON. */}}

{{/* Takes (list $ NAME OVERRIDES), and returns the values of coordinator, gateway or worker with their defaults. */}}
{{- define "zkp.settings" -}}
{{- $root := index . 0 }}
{{- $sizes := get ($root.Files.Get "files/sizes.yaml" | fromYaml) (ternary "trial" "production" $root.Values.trial) }}
{{- $settings := get $sizes (index . 1) }}
{{- range list (get $root.Values (index . 1)) (index . 2) }}
  {{- range $key, $value := deepCopy . }}
    {{- if eq $key "env" }}
      {{- /* A pool's variable replaces that of `worker` as a whole, also if both have a valueFrom. */}}
      {{- $_ := set $settings $key ($settings.env | default dict) }}
      {{- range $name, $variable := $value }}{{ $_ = set $settings.env $name $variable }}{{ end }}
    {{- else if kindIs "map" $value }}
      {{- $_ := set $settings $key (mergeOverwrite (get $settings $key | default dict) $value) }}
    {{- else if not (or (kindIs "invalid" $value) (eq (toString $value) "")) }}
      {{- $_ := set $settings $key $value }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toJson $settings }}
{{- end }}

{{/* Takes a size such as 512Mi, 4Gi or 1.5Gi, and returns its MiB. */}}
{{- define "zkp.mib" -}}
{{ mulf (regexFind "^[0-9.]+" .) (get (dict "Mi" 1 "Gi" 1024 "Ti" 1048576) (regexFind "..$" .)) | ceil | int64 }}
{{- end }}

{{/* Takes an amount of CPU such as 250m or 1.5, and returns its thousandths of a core. */}}
{{- define "zkp.millicores" -}}
{{ if hasSuffix "m" (toString .) }}{{ trimSuffix "m" . }}{{ else }}{{ mulf . 1000 | int64 }}{{ end }}
{{- end }}

{{/* Takes MiB, and returns a size such as 512Mi or 4Gi. */}}
{{- define "zkp.size" -}}
{{ if mod . 1024 }}{{ int64 . }}Mi{{ else }}{{ div . 1024 }}Gi{{ end }}
{{- end }}

{{/* Returns the settings of each pool by its name, with the Deployment's name and the sizes in MiB. */}}
{{- define "zkp.pools" -}}
{{- $pools := dict }}
{{- range $name, $overrides := .Values.pools }}
  {{- if not (kindIs "invalid" $overrides) }}
    {{- $pool := include "zkp.settings" (list $ "worker" $overrides) | fromJson }}
    {{- $memory := include "zkp.mib" $pool.memory | int64 }}
    {{- $limit := mul 1024 (div (add $memory (max 1024 (div $memory 8)) 1023) 1024) }}
    {{- $cores := div (include "zkp.millicores" $pool.cpu) 1000 }}
    {{- $keyDisk := include "zkp.mib" ($pool.keyDisk | default (printf "%dMi" (max 4096 $memory))) }}
    {{- $_ := set $pools $name (mergeOverwrite $pool (dict
        "deployment" (ternary "worker" (print "worker-" $name) (eq $name "small"))
        "threads" ($pool.threads | default (max 1 $cores))
        "memoryLimit" ($pool.memoryLimit | default (include "zkp.size" $limit))
        "memoryMib" (toString $memory)
        "keyMemoryMib" (include "zkp.mib" ($pool.keyMemory | default (printf "%dMi" (div $memory 4))))
        "keyDiskMib" $keyDisk
        "diskMib" (add $keyDisk $memory 1024 | toString))) }}
  {{- end }}
{{- end }}
{{- toJson $pools }}
{{- end }}

{{/* Is not empty if the chart scales the pools. */}}
{{- define "zkp.hasAutoscaler" -}}
{{ if has .Values.autoscaler.kind (list "hpa" "keda") }}true{{ end }}
{{- end }}

{{/* Is not empty if the chart runs a PostgreSQL. */}}
{{- define "zkp.hasTrialDatabase" -}}
{{ if and .Values.trial (not .Values.database.existingSecret) }}true{{ end }}
{{- end }}

{{/* The default must never change, because Kubernetes refuses to change a StatefulSet's claims. */}}
{{- define "zkp.coordinatorDisk" -}}
{{ .Values.coordinator.disk | default "2Gi" }}
{{- end }}

{{- define "zkp.databaseSecret" -}}
{{ .Values.database.existingSecret | default "trial-database" | quote }}
{{- end }}

{{- define "zkp.tag" -}}
{{- $tag := .Values.image.tag | default "" -}}
{{ ternary $tag (int64 $tag | toString) (kindIs "string" $tag) | default .Chart.AppVersion }}
{{- end }}

{{/* The label by which files/upgrade.sh tells old pods from new ones. An image's name is not valid as a label. */}}
{{- define "zkp.imageHash" -}}
{{ include "zkp.imageWithTag" (list . "zkp" (include "zkp.tag" .)) | sha256sum | trunc 12 }}
{{- end }}

{{/* Takes (list $ NAME TAG), and returns the image in image.registry. */}}
{{- define "zkp.imageWithTag" -}}
{{ with (index . 0).Values.image.registry }}{{ trimSuffix "/" . }}/{{ end }}{{ index . 1 }}:{{ index . 2 }}
{{- end }}

{{/* Takes (list $ FORMAT), and returns the format for each coordinator's name, separated by commas. */}}
{{- define "zkp.eachCoordinator" -}}
{{- $format := index . 1 }}
{{- range until (int (index . 0).Values.coordinator.replicas) }}
  {{- if . }},{{ end }}{{ replace "NAME" (print "coordinator-" (add1 .)) $format }}
{{- end }}
{{- end }}

{{/* Takes a URL, and returns its port. */}}
{{- define "zkp.portOf" -}}
{{ regexFind ":[0-9]+$" (urlParse .).host | trimPrefix ":" | default (ternary 80 443 (hasPrefix "http:" .)) }}
{{- end }}

{{/* Quotes a value for a container's variable or argument, in which Kubernetes would replace $(NAME) and $$. */}}
{{- define "zkp.literal" -}}
{{ ternary (toString .) (toJson .) (kindIs "string" .) | replace "$" "$$" | quote }}
{{- end }}
