{{/* The pod of a coordinator. installation.yaml compares it with the installed one. */}}
{{- define "zkp.coordinatorPod" -}}
{{- $settings := include "zkp.settings" (list . "coordinator" dict) | fromJson }}
{{- $role := list . "coordinator" -}}
metadata:
  labels:
    {{- include "zkp.labels" "coordinator" | nindent 4 }}
    zkp-network/image: {{ include "zkp.imageHash" . | quote }}
  annotations:
    {{- include "zkp.annotations" (list $settings "8090") | nindent 4 }}
spec:
  {{- include "zkp.serviceAccount" $role | nindent 2 }}
  {{- include "zkp.pod" (list . $settings 10001) | nindent 2 }}
  terminationGracePeriodSeconds: 30
  topologySpreadConstraints:
    - topologyKey: kubernetes.io/hostname
      maxSkew: 1
      whenUnsatisfiable: {{ ternary "ScheduleAnyway" "DoNotSchedule" (eq $settings.nodes "shared") }}
      # Otherwise a node that the pods cannot use, such as a control plane, counts as an empty one.
      nodeTaintsPolicy: Honor
      {{- if eq $settings.nodes "separate" }}
      minDomains: {{ $settings.replicas }}
      {{- end }}
      labelSelector:
        matchLabels:
          app.kubernetes.io/name: coordinator
    - topologyKey: topology.kubernetes.io/zone
      maxSkew: 1
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels:
          app.kubernetes.io/name: coordinator
  initContainers:
    {{- include "zkp.copyKeys" $role | nindent 4 }}
    {{- include "zkp.version" (list . "zkp-coordinator") | nindent 4 }}
  containers:
    - name: coordinator
      {{- include "zkp.container" (list . "zkp-coordinator") | nindent 6 }}
      # This map has ZKP_CLUSTER, and exists only until the coordinators have formed their cluster.
      envFrom:
        - configMapRef:
            name: coordinator-bootstrap
            optional: true
      env:
        - name: ZKP_ID
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        # Raft's log has these addresses, so they must never change.
        - name: ZKP_ADDRESS
          value: $(ZKP_ID).coordinator:7000/$(ZKP_ID).coordinator:9090/$(ZKP_ID).coordinator:8090
        - name: ZKP_RAFT_LISTEN
          value: 0.0.0.0:7000
        - name: ZKP_WORKER_LISTEN
          value: 0.0.0.0:9090
        - name: ZKP_HTTP_LISTEN
          value: 0.0.0.0:8090
        - name: ZKP_CERTIFICATES
          value: /run/zkp
        - name: ZKP_DATA_DIR
          value: /var/lib/zkp/coordinator
        {{- include "zkp.databaseEnv" . | nindent 8 }}
        - name: ZKP_LOG_JSON
          value: "true"
        # The programs connect to these Services in place of ZKP_ADDRESS, because they outlast a pod.
        - name: ZKP_PEERS
          value: "{{ include "zkp.eachCoordinator" (list . "NAME=NAME:7000/NAME:9090/NAME:8090") | replace "," ",\\\n            " }}"
        {{- include "zkp.storageEnv" $role | indent 8 }}
        {{- include "zkp.extraEnv" $settings | indent 8 }}
      ports:
        - name: raft
          containerPort: 7000
        - name: workers
          containerPort: 9090
        - name: http
          containerPort: 8090
      # It listens after the database has answered. That may take minutes.
      startupProbe:
        httpGet: {port: http, path: /health}
        periodSeconds: 2
        failureThreshold: 150
      livenessProbe:
        httpGet: {port: http, path: /health}
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 6
      # A ready coordinator votes, knows a leader and reaches the database. Only then may another one go.
      readinessProbe:
        httpGet: {port: http, path: /ready}
        periodSeconds: 2
        timeoutSeconds: 3
      resources:
        {{- toYaml $settings.resources | nindent 8 }}
      volumeMounts:
        {{- include "zkp.keysMount" . | nindent 8 }}
        - name: data
          mountPath: /var/lib/zkp
        {{- include "zkp.databaseMount" . | nindent 8 }}
        {{- include "zkp.storageMounts" $role | indent 8 }}
        {{- include "zkp.items" $settings.volumeMounts | nindent 8 }}
  volumes:
    {{- include "zkp.keysVolume" $role | nindent 4 }}
    {{- include "zkp.runVolume" . | nindent 4 }}
    {{- include "zkp.databaseVolume" . | nindent 4 }}
    {{- include "zkp.storageVolumes" $role | indent 4 }}
    {{- include "zkp.items" $settings.volumes | nindent 4 }}
{{- end }}
