# This Service gives each pod a name such as coordinator-1.coordinator, also before it is ready.
apiVersion: v1
kind: Service
metadata:
  name: coordinator
  labels:
    {{- include "zkp.labels" "coordinator" | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: coordinator
  ports:
    - {name: raft, port: 7000, targetPort: raft}
    - {name: workers, port: 9090, targetPort: workers}
    - {name: http, port: 8090, targetPort: http}
{{- range $index, $name := include "zkp.eachCoordinator" (list . "NAME") | splitList "," }}
---
{{- if not $index }}
# Name servers keep a replaced pod's old address for 30 s. The address of a Service for one pod never changes.
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels:
    {{- include "zkp.labels" "coordinator" | nindent 4 }}
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}
  ports:
    - {name: raft, port: 7000, targetPort: raft}
    - {name: workers, port: 9090, targetPort: workers}
    - {name: http, port: 8090, targetPort: http}
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: coordinator
  labels:
    {{- include "zkp.labels" "coordinator" | nindent 4 }}
spec:
  serviceName: coordinator
  replicas: {{ .Values.coordinator.replicas }}
  ordinals:
    start: 1
  # All start at once, because a coordinator is ready only after an election. An update still replaces one at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: coordinator
  template:
    {{- include "zkp.coordinatorPod" . | nindent 4 }}
  # A coordinator's volume holds its votes, and must never be lost with the set.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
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
            storage: {{ include "zkp.coordinatorDisk" . }}
