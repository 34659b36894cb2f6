{{/*
The templates of this file bring a pod's certificates and keys to /run/zkp. Each takes (list $ ROLE), where ROLE is
coordinator, gateway, worker or operator.
*/}}

{{/* Returns the program whose image the role has, and the files that it needs. */}}
{{- define "zkp.role" -}}
{{- $tls := list "ca.crt" "node.crt" "node.key" }}
{{- get (dict
    "coordinator" (dict "program" "zkp-coordinator" "files" $tls)
    "operator" (dict "program" "zkp-api-gateway" "files" $tls)
    "gateway" (dict "program" "zkp-api-gateway" "files" (concat $tls (list "inputs-public.pem" "fingerprint.key")))
    "worker" (dict "program" "zkp-worker" "files" (concat $tls (list "inputs-private.pem" "receipt.crt" "receipt.key")))
  ) (index . 1) | toJson }}
{{- end }}

{{- define "zkp.podNameEnv" -}}
env:
  - name: POD
    valueFrom:
      fieldRef:
        fieldPath: metadata.name
{{- end }}

{{- define "zkp.copyKeys" -}}
{{- $role := include "zkp.role" . | fromJson }}
{{- $isCoordinator := eq (index . 1) "coordinator" -}}
# Kubernetes makes a Secret's files readable for the pod's group. The program refuses such a key, so copy it.
- name: keys
  {{- include "zkp.container" (list (index . 0) $role.program) | nindent 2 }}
  command:
    - install
    - --mode=0400
    {{- range $role.files }}
    - /run/secrets/keys/{{ . }}
    {{- end }}
    - /run/zkp
  {{- if $isCoordinator }}
  {{- include "zkp.podNameEnv" . | nindent 2 }}
  {{- end }}
  {{- include "zkp.smallResources" (index . 0) | nindent 2 }}
  volumeMounts:
    - name: keys
      mountPath: /run/secrets/keys
      {{- if $isCoordinator }}
      subPathExpr: $(POD)
      {{- end }}
      readOnly: true
    - name: run
      mountPath: /run/zkp
{{- if eq (index . 0).Values.certificates.source "cert-manager" }}
# This sidecar copies renewed certificates, which the program then uses without a restart.
- name: renew-keys
  restartPolicy: Always
  {{- include "zkp.container" (list (index . 0) $role.program) | nindent 2 }}
  workingDir: /run/secrets/keys
  command:
    - bash
    - -c
    - |
      trap exit TERM
      while true; do
        sleep 10 & wait
        for file in {{ join " " $role.files }}; do
          source={{ if $isCoordinator }}$POD/{{ end }}$file
          cmp --silent "$source" "/run/zkp/$file" ||
            { install --mode=0400 "$source" /run/zkp/new && mv --force /run/zkp/new "/run/zkp/$file"; }
        done
      done
  {{- include "zkp.podNameEnv" . | nindent 2 }}
  {{- include "zkp.smallResources" (index . 0) | nindent 2 }}
  volumeMounts:
    - {name: keys, mountPath: /run/secrets/keys, readOnly: true}
    - {name: run, mountPath: /run/zkp}
{{- end }}
{{- end }}

{{- define "zkp.keysMount" -}}
- name: run
  mountPath: /run/zkp
  readOnly: true
{{- end }}

{{- define "zkp.runVolume" -}}
- name: run
  emptyDir:
    medium: Memory
    sizeLimit: 1Mi
{{- end }}

{{- define "zkp.keysVolume" -}}
{{- $root := index . 0 }}
{{- $role := index . 1 }}
{{- $coordinators := include "zkp.eachCoordinator" (list $root "NAME") | splitList "," -}}
- name: keys
{{- if eq $root.Values.certificates.source "cert-manager" }}
  projected:
    defaultMode: 0400
    sources:
      {{- range ternary $coordinators (list $role) (eq $role "coordinator") }}
      {{- $folder := ternary (print . "/") "" (eq $role "coordinator") }}
      - secret:
          name: {{ . }}-certificate
          items:
            - {key: ca.crt, path: {{ $folder }}ca.crt}
            - {key: tls.crt, path: {{ $folder }}node.crt}
            - {key: tls.key, path: {{ $folder }}node.key}
      {{- end }}
      {{- if eq $role "worker" }}
      - secret:
          name: receipt-certificate
          items: [{key: tls.crt, path: receipt.crt}, {key: tls.key, path: receipt.key}]
      - secret:
          name: worker-keys
          items: [{key: inputs-private.pem, path: inputs-private.pem}]
      {{- else if eq $role "gateway" }}
      - secret:
          name: gateway-keys
          items: [{key: inputs-public.pem, path: inputs-public.pem}, {key: fingerprint.key, path: fingerprint.key}]
      {{- end }}
{{- else }}
  secret:
    secretName: {{ $role }}-keys
    defaultMode: 0400
    {{- if eq $role "coordinator" }}
    # Each pod sees only its own folder.
    items:
      {{- range $name := $coordinators }}
      {{- range list "ca.crt" "node.crt" "node.key" }}
      - {key: {{ $name }}.{{ . }}, path: {{ $name }}/{{ . }}}
      {{- end }}
      {{- end }}
    {{- end }}
{{- end }}
{{- end }}
