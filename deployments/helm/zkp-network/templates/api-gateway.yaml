{{- $settings := include "zkp.settings" (list . "gateway" dict) | fromJson }}
{{- $role := list . "gateway" -}}
apiVersion: v1
kind: Service
metadata:
  name: api-gateway
  labels:
    {{- include "zkp.labels" "api-gateway" | nindent 4 }}
spec:
  selector:
    app.kubernetes.io/name: api-gateway
  ports:
    - name: http
      port: 8080
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api-gateway
  labels:
    {{- include "zkp.labels" "api-gateway" | nindent 4 }}
spec:
  replicas: {{ $settings.replicas }}
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: api-gateway
  template:
    metadata:
      labels:
        {{- include "zkp.labels" "api-gateway" | nindent 8 }}
        zkp-network/image: {{ include "zkp.imageHash" . | quote }}
      annotations:
        {{- include "zkp.annotations" (list $settings "8080") | nindent 8 }}
    spec:
      {{- include "zkp.serviceAccount" $role | nindent 6 }}
      {{- include "zkp.pod" (list . $settings 10001) | nindent 6 }}
      terminationGracePeriodSeconds: 45
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: api-gateway
      initContainers:
        {{- include "zkp.copyKeys" $role | nindent 8 }}
        {{- include "zkp.version" (list . "zkp-api-gateway") | nindent 8 }}
      containers:
        - name: api-gateway
          {{- include "zkp.container" (list . "zkp-api-gateway") | nindent 10 }}
          envFrom:
            - configMapRef:
                name: coordinators
          env:
            - name: ZKP_LISTEN
              value: 0.0.0.0:8080
            - name: ZKP_CERTIFICATES
              value: /run/zkp
            # There is no HTTPS here: an ingress or a proxy encrypts the connections of clients.
            - name: ZKP_ALLOW_HTTP
              value: "true"
            {{- if .Values.monitoring.openMetrics }}
            # Prometheus then needs no key. An ingress must not pass on /metrics, which names all projects.
            - name: ZKP_OPEN_METRICS
              value: "true"
            {{- end }}
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # Requests to other names are refused, so the name of an ingress or a proxy belongs here.
            - name: ZKP_PUBLIC_URL
              value: "http://api-gateway:8080,\
                http://api-gateway.$(NAMESPACE):8080,\
                http://api-gateway.$(NAMESPACE).svc:8080,\
                http://api-gateway.$(NAMESPACE).svc.{{ .Values.clusterDomain | default "cluster.local" }}:8080
                {{- with .Values.ingress.host }},https://{{ . }}{{ end }}
                {{- range $settings.publicUrls }},{{ . }}{{ end }}"
            {{- if include "zkp.hasAutoscaler" . }}
            {{- $pools := list }}
            {{- range $name, $pool := include "zkp.pools" . | fromJson }}
            {{- $pools = append $pools (print $name "=" $pool.memoryMib) }}
            {{- end }}
            - name: ZKP_POOLS
              value: {{ join "," $pools }}
            {{- end }}
            {{- include "zkp.databaseEnv" . | nindent 12 }}
            - name: ZKP_UPLOAD_DIR
              value: /var/lib/zkp
            - name: ZKP_LOG_JSON
              value: "true"
            {{- include "zkp.storageEnv" $role | indent 12 }}
            {{- include "zkp.extraEnv" $settings | indent 12 }}
          ports:
            - name: http
              containerPort: 8080
          # A new gateway gets no requests before it has reached the database and a leader.
          startupProbe:
            httpGet: {port: http, path: /ready}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 300
          livenessProbe:
            httpGet: {port: http, path: /health}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # With /ready here, all gateways would leave the Service while the database or the leader is unreachable,
          # and clients could not connect. This way they get 503 with Retry-After.
          readinessProbe:
            httpGet: {port: http, path: /health}
            periodSeconds: 5
            timeoutSeconds: 3
          lifecycle:
            preStop:
              # The Service stops sending requests to this pod before the program ends.
              sleep:
                seconds: 10
          resources:
            {{- toYaml $settings.resources | nindent 12 }}
          volumeMounts:
            {{- include "zkp.keysMount" . | nindent 12 }}
            - name: uploads
              mountPath: /var/lib/zkp
            {{- include "zkp.databaseMount" . | nindent 12 }}
            {{- include "zkp.storageMounts" $role | indent 12 }}
            {{- include "zkp.items" $settings.volumeMounts | nindent 12 }}
      volumes:
        {{- include "zkp.keysVolume" $role | nindent 8 }}
        {{- include "zkp.databaseVolume" . | nindent 8 }}
        # This holds the files of circuits while they are checked.
        - name: uploads
          {{- include "zkp.disk" (list $settings (include "zkp.mib" $settings.disk)) | nindent 10 }}
        {{- include "zkp.runVolume" . | nindent 8 }}
        {{- include "zkp.storageVolumes" $role | indent 8 }}
        {{- include "zkp.items" $settings.volumes | nindent 8 }}
