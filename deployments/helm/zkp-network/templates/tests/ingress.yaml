{{- if include "zkp.testsIngress" . -}}
{{- $test := .Values.ingress.test | default dict }}
{{- $env := dict
    "HOST" .Values.ingress.host
    "ADDRESS" ($test.address | default (print .Values.ingress.host ":443"))
    "REQUEST_MIB" (include "zkp.mib" ($test.requestSize | default "513Mi"))
    "PATIENCE_S" 30 }}
{{- if $test.caConfigMap }}{{ $_ := set $env "SSL_CERT_FILE" "/run/ingress-ca/ca.crt" }}{{ end -}}
apiVersion: v1
kind: Pod
metadata:
  name: test-ingress
  labels:
    {{- include "zkp.labels" "test-ingress" | nindent 4 }}
    sidecar.istio.io/inject: "false"
  annotations:
    helm.sh/hook: test
    # Helm stops at the first test that fails, and the proof says more about the network.
    helm.sh/hook-weight: "1"
    linkerd.io/inject: disabled
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  terminationGracePeriodSeconds: 1
  {{- include "zkp.pod" (list . .Values.gateway 10001) | nindent 2 }}
  containers:
    - name: test-ingress
      {{- include "zkp.script" (list . "files/test-ingress.sh") | nindent 6 }}
      env:
        {{- include "zkp.extraEnv" (dict "env" $env) | indent 8 }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- if $test.caConfigMap }}
        - {name: ca, mountPath: /run/ingress-ca, readOnly: true}
        {{- end }}
  volumes:
    - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 4Mi}}
    {{- with $test.caConfigMap }}
    - {name: ca, configMap: {name: {{ quote . }}}}
    {{- end }}
{{- if .Values.networkPolicies.enabled }}
---
{{ include "zkp.policy" (list "test-ingress" "Egress") }}
  # The addresses and ports of a controller's pods differ between clusters. This pod has no secret.
  egress: [{}]
{{- end }}
{{- end }}
