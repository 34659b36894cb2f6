{{- $role := list . "worker" }}
{{- range $name, $pool := include "zkp.pools" . | fromJson }}
{{- $disk := list $pool $pool.diskMib }}
{{- $isFixed := eq $.Values.autoscaler.kind "none" }}
{{- $mayBeSingle := le (int (ternary $pool.replicas $pool.minReplicas $isFixed)) 1 }}
{{- $update := dict "maxSurge" 1 "maxUnavailable" (ternary "50%" 1 $mayBeSingle) }}
{{- $labels := include "zkp.labels" $pool.deployment }}
{{- if ne $name "small" }}{{ $labels = printf "%s\nzkp-network/pool: %q" $labels $name }}{{ end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $pool.deployment }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  {{- if $isFixed }}
  replicas: {{ $pool.replicas }}
  {{- end }}
  # If a worker may be unavailable, an update needs no room for one more. 50% of a single worker is none.
  strategy:
    rollingUpdate:
      {{- range $key, $default := $update }}
      {{ $key }}: {{ dig "rollingUpdate" $key $default $pool }}
      {{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/name: {{ $pool.deployment }}
  template:
    metadata:
      labels:
        {{- $labels | nindent 8 }}
        zkp-network/image: {{ include "zkp.imageHash" $ | quote }}
      annotations:
        {{- include "zkp.annotations" (list $pool "8100") | nindent 8 }}
    spec:
      {{- include "zkp.serviceAccount" $role | nindent 6 }}
      {{- include "zkp.pod" (list $ $pool 10001) | nindent 6 }}
      # This is longer than ZKP_DRAIN_GRACE_S. A worker ends when the leader has acknowledged all its proofs.
      terminationGracePeriodSeconds: {{ add $pool.drainSeconds 60 }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: {{ $pool.deployment }}
      initContainers:
        {{- include "zkp.copyKeys" $role | nindent 8 }}
      containers:
        - name: worker
          {{- include "zkp.container" (list $ "zkp-worker") | nindent 10 }}
          envFrom:
            - configMapRef:
                name: coordinators
          env:
            - name: ZKP_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ZKP_HTTP_LISTEN
              value: 0.0.0.0:8100
            - name: ZKP_CERTIFICATES
              value: /run/zkp
            - name: ZKP_DATA_DIR
              value: /var/lib/zkp/worker
            - name: ZKP_SLOTS
              value: "{{ $pool.slots }}"
            - name: ZKP_THREADS
              value: "{{ $pool.threads }}"
            # Proofs may use the requested memory. The limit is higher, for everything else.
            - name: ZKP_MEMORY_MIB
              valueFrom:
                resourceFieldRef:
                  resource: requests.memory
                  divisor: 1Mi
            - name: ZKP_KEY_MEMORY_MIB
              value: "{{ $pool.keyMemoryMib }}"
            - name: ZKP_KEY_DISK_MIB
              value: "{{ $pool.keyDiskMib }}"
            - name: ZKP_DRAIN_GRACE_S
              value: "{{ int $pool.drainSeconds }}"
            - name: ZKP_LOG_JSON
              value: "true"
            {{- include "zkp.storageEnv" $role | indent 12 }}
            {{- include "zkp.extraEnv" $pool | indent 12 }}
          ports:
            - name: http
              containerPort: 8100
          startupProbe:
            httpGet: {port: http, path: /health}
            periodSeconds: 2
            failureThreshold: 30
          # Proofs use all cores, so an answer may take long.
          livenessProbe:
            httpGet: {port: http, path: /health}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {port: http, path: /ready}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: {{ quote $pool.cpu }}
              memory: {{ $pool.memory }}
              {{- if include "zkp.isOnNodeDisk" $disk }}
              ephemeral-storage: {{ include "zkp.size" $pool.diskMib }}
              {{- end }}
            limits:
              {{- with $pool.cpuLimit }}
              cpu: {{ quote . }}
              {{- end }}
              memory: {{ $pool.memoryLimit }}
              {{- if include "zkp.isOnNodeDisk" $disk }}
              ephemeral-storage: {{ include "zkp.size" (add $pool.diskMib 1024) }}
              {{- end }}
          volumeMounts:
            {{- include "zkp.keysMount" . | nindent 12 }}
            - name: data
              mountPath: /var/lib/zkp
            {{- include "zkp.storageMounts" $role | indent 12 }}
            {{- include "zkp.items" $pool.volumeMounts | nindent 12 }}
      volumes:
        {{- include "zkp.keysVolume" $role | nindent 8 }}
        {{- include "zkp.runVolume" . | nindent 8 }}
        # If the pod is lost, the next one downloads the keys again, and unacknowledged proofs are made again.
        # The keys of running proofs are never removed, so the size is ZKP_KEY_DISK_MIB, plus the memory for the keys
        # of running proofs, plus 1 GiB.
        - name: data
          {{- include "zkp.disk" $disk | nindent 10 }}
        {{- include "zkp.storageVolumes" $role | indent 8 }}
        {{- include "zkp.items" $pool.volumes | nindent 8 }}
{{- end }}
