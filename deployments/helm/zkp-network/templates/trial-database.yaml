{{- if include "zkp.hasTrialDatabase" . -}}
{{- range dig "spec" "volumeClaimTemplates" list (lookup "apps/v1" "StatefulSet" .Release.Namespace "postgres") }}
  {{- if ne (include "zkp.mib" .spec.resources.requests.storage) (include "zkp.mib" $.Values.database.trialDisk) }}
    {{- fail "An upgrade cannot change database.trialDisk. Enlarge the claim itself: kubectl edit pvc data-postgres-0" }}
  {{- end }}
{{- end -}}
apiVersion: v1
kind: Service
metadata:
  name: postgres
  labels:
    {{- include "zkp.labels" "postgres" | nindent 4 }}
spec:
  selector:
    app.kubernetes.io/name: postgres
  ports:
    - {name: postgres, port: 5432, targetPort: postgres}
---
# Nothing in this pod depends on the network's version, so an upgrade does not restart it.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: postgres
  labels:
    {{- include "zkp.labels" "postgres" | nindent 4 }}
spec:
  serviceName: postgres
  # This lets an upgrade replace a pod that never started, such as one with a wrong image.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: postgres
  template:
    metadata:
      labels:
        {{- include "zkp.labels" "postgres" | nindent 8 }}
    spec:
      automountServiceAccountToken: false
      {{- include "zkp.pod" (list . dict 999) | nindent 6 }}
      containers:
        - name: postgres
          image: {{ .Values.database.trialImage | default (include "zkp.imageWithTag" (list . "postgres" "15")) | quote }}
          {{- include "zkp.confinement" . | nindent 10 }}
          args:
            - --ssl=on
            - --ssl-cert-file=/run/secrets/database/ca.crt
            - --ssl-key-file=/run/secrets/database/server.key
            - --max-connections=300
          env:
            - {name: PGDATA, value: /var/lib/postgresql/data/main}
            - {name: POSTGRES_DB, value: zkp_network}
            - {name: POSTGRES_USER, value: zkp_user}
            - {name: POSTGRES_PASSWORD_FILE, value: /run/secrets/database/password}
          ports:
            - {name: postgres, containerPort: 5432}
          readinessProbe:
            exec:
              command: [pg_isready, --host=127.0.0.1, --username=zkp_user, --dbname=zkp_network]
            periodSeconds: 3
            timeoutSeconds: 5
          {{- $resources := "{requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 2Gi}}" }}
          {{- include "zkp.resources" (list $resources .Values.database.trialResources) | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/postgresql/data}
            - {name: secret, mountPath: /run/secrets/database, readOnly: true}
            - {name: sockets, mountPath: /var/run/postgresql}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: secret, secret: {secretName: trial-database, defaultMode: 0440}}
        - {name: sockets, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.coordinator.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.database.trialDisk }}
{{- if .Values.networkPolicies.enabled }}
---
{{ include "zkp.policy" (list "postgres" "Ingress") }}
  ingress:
    - from:
        {{- range list "api-gateway" "coordinator" "test-proof" }}
        {{- include "zkp.peer" . | nindent 8 }}
        {{- end }}
      ports:
        - {protocol: TCP, port: 5432}
{{- end }}
{{- end }}
