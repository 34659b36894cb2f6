{{- with .Values.ingress }}
{{- if and .host .parentRefs -}}
{{- $isNginx := eq .controller "nginx-gateway-fabric" -}}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: api-gateway
  labels:
    {{- include "zkp.labels" "api-gateway" | nindent 4 }}
  {{- with include "zkp.ingressAnnotations" $ | fromJson }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  parentRefs:
    {{- toYaml .parentRefs | nindent 4 }}
  hostnames: [{{ quote .host }}]
  rules:
    - matches:
        {{- range $path, $type := include "zkp.publicPaths" . | fromJson }}
        - path: {type: {{ replace "Prefix" "PathPrefix" $type }}, value: {{ $path }}}
        {{- end }}
      backendRefs:
        - {name: api-gateway, port: 8080}
      {{- if $isNginx }}
      filters:
        - type: ExtensionRef
          extensionRef: {group: gateway.nginx.org, kind: SnippetsFilter, name: api-gateway}
      {{- else if dig "routeTimeout" "0s" . }}
      # By default, Envoy ends each request after 15 s, and with it long polls and event streams.
      timeouts:
        request: {{ dig "routeTimeout" "0s" . }}
      {{- end }}
{{- if $isNginx }}
---
# NGINX Gateway Fabric has no policy for the buffering of requests, and does not support a route's timeouts.
apiVersion: gateway.nginx.org/v1alpha1
kind: SnippetsFilter
metadata:
  name: api-gateway
  labels:
    {{- include "zkp.labels" "api-gateway" | nindent 4 }}
spec:
  snippets:
    - context: http.server.location
      value: |
        proxy_request_buffering off;
        proxy_buffering off;
        client_max_body_size 0;
        proxy_read_timeout 1h;
{{- end }}
{{- end }}
{{- end }}
