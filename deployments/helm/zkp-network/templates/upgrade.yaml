{{- define "zkp.upgradeRules" -}}
- {apiGroups: [""], resources: [pods], verbs: [list, deletecollection]}
- {apiGroups: [apps], resources: [replicasets], verbs: [deletecollection]}
{{- end }}

{{- $workers := list }}
{{- range include "zkp.pools" . | fromJson }}{{ $workers = append $workers .deployment }}{{ end }}
{{- /* This is no hook, because it must run while Helm waits for the new pods. It stops nothing unless the workers' image runs. */}}
{{- include "zkp.job" (dict "root" . "name" "upgrade"
    "rules" (include "zkp.upgradeRules" . | fromYamlArray)
    "initContainers" (include "zkp.version" (list . "zkp-worker"))
    "job" (dict "backoffLimit" 10000)
    "env" (dict
      "REPLICAS" .Values.coordinator.replicas
      "IMAGE_HASH" (include "zkp.imageHash" .)
      "WORKERS" (join "," $workers))) }}
