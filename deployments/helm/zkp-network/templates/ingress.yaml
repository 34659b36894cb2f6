{{- with .Values.ingress }}
{{- if and .host (not .parentRefs) -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: api-gateway
  labels:
    {{- include "zkp.labels" "api-gateway" | nindent 4 }}
  {{- with include "zkp.ingressAnnotations" $ | fromJson }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote .host }}]
      {{- with .tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    - host: {{ quote .host }}
      http:
        # These are all paths of the gateway but /metrics.
        paths:
          {{- range $path, $type := include "zkp.publicPaths" . | fromJson }}
          - path: {{ $path }}
            pathType: {{ $type }}
            backend: {service: {name: api-gateway, port: {name: http}}}
          {{- end }}
{{- end }}
{{- end }}
