# deployments/kubernetes/generate writes this file from the Helm chart.
# This Service gives each pod a name such as coordinator-1.coordinator, also before it is ready.
apiVersion: v1
kind: Service
metadata:
  name: coordinator
  labels:
    app.kubernetes.io/name: coordinator
    app.kubernetes.io/part-of: zkp-network
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: coordinator
  ports:
    - {name: raft, port: 7000, targetPort: raft}
    - {name: workers, port: 9090, targetPort: workers}
    - {name: http, port: 8090, targetPort: http}
---
# Name servers keep a replaced pod's old address for 30 s. The address of a Service for one pod never changes.
apiVersion: v1
kind: Service
metadata:
  name: coordinator-1
  labels:
    app.kubernetes.io/name: coordinator
    app.kubernetes.io/part-of: zkp-network
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: coordinator-1
  ports:
    - {name: raft, port: 7000, targetPort: raft}
    - {name: workers, port: 9090, targetPort: workers}
    - {name: http, port: 8090, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: coordinator-2
  labels:
    app.kubernetes.io/name: coordinator
    app.kubernetes.io/part-of: zkp-network
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: coordinator-2
  ports:
    - {name: raft, port: 7000, targetPort: raft}
    - {name: workers, port: 9090, targetPort: workers}
    - {name: http, port: 8090, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: coordinator-3
  labels:
    app.kubernetes.io/name: coordinator
    app.kubernetes.io/part-of: zkp-network
spec:
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: coordinator-3
  ports:
    - {name: raft, port: 7000, targetPort: raft}
    - {name: workers, port: 9090, targetPort: workers}
    - {name: http, port: 8090, targetPort: http}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: coordinator
  labels:
    app.kubernetes.io/name: coordinator
    app.kubernetes.io/part-of: zkp-network
spec:
  serviceName: coordinator
  replicas: 3
  ordinals:
    start: 1
  # All start at once, because a coordinator is ready only after an election. An update still replaces one at a time.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: coordinator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: coordinator
        app.kubernetes.io/part-of: zkp-network
      annotations:
        prometheus.io/path: /metrics
        prometheus.io/port: "8090"
        prometheus.io/scrape: "true"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          # Otherwise a node that the pods cannot use, such as a control plane, counts as an empty one.
          nodeTaintsPolicy: Honor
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
        # Kubernetes makes a Secret's files readable for the pod's group. The program refuses such a key, so copy it.
        - name: keys
          image: zkp-coordinator
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          command:
            - install
            - --mode=0400
            - /run/secrets/keys/ca.crt
            - /run/secrets/keys/node.crt
            - /run/secrets/keys/node.key
            - /run/zkp
          env:
            - name: POD
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 10m
              memory: 16Mi
          volumeMounts:
            - name: keys
              mountPath: /run/secrets/keys
              subPathExpr: $(POD)
              readOnly: true
            - name: run
              mountPath: /run/zkp
      containers:
        - name: coordinator
          image: zkp-coordinator
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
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
            - name: ZKP_DATABASE
              valueFrom:
                secretKeyRef:
                  name: "database"
                  key: url
            - name: ZKP_LOG_JSON
              value: "true"
            # The programs connect to these Services in place of ZKP_ADDRESS, because they outlast a pod.
            - name: ZKP_PEERS
              value: "coordinator-1=coordinator-1:7000/coordinator-1:9090/coordinator-1:8090,\
                coordinator-2=coordinator-2:7000/coordinator-2:9090/coordinator-2:8090,\
                coordinator-3=coordinator-3:7000/coordinator-3:9090/coordinator-3:8090"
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
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 256Mi
          volumeMounts:
            - name: run
              mountPath: /run/zkp
              readOnly: true
            - name: data
              mountPath: /var/lib/zkp
            - name: database
              mountPath: /run/secrets/database
              readOnly: true
      volumes:
        - name: keys
          secret:
            secretName: coordinator-keys
            defaultMode: 0400
            # Each pod sees only its own folder.
            items:
              - {key: coordinator-1.ca.crt, path: coordinator-1/ca.crt}
              - {key: coordinator-1.node.crt, path: coordinator-1/node.crt}
              - {key: coordinator-1.node.key, path: coordinator-1/node.key}
              - {key: coordinator-2.ca.crt, path: coordinator-2/ca.crt}
              - {key: coordinator-2.node.crt, path: coordinator-2/node.crt}
              - {key: coordinator-2.node.key, path: coordinator-2/node.key}
              - {key: coordinator-3.ca.crt, path: coordinator-3/ca.crt}
              - {key: coordinator-3.node.crt, path: coordinator-3/node.crt}
              - {key: coordinator-3.node.key, path: coordinator-3/node.key}
        - name: run
          emptyDir:
            medium: Memory
            sizeLimit: 1Mi
        # This is the database's CA, for sslrootcert= in the URL.
        - name: database
          secret:
            secretName: "database"
            items:
              - {key: ca.crt, path: ca.crt}
            optional: true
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
        resources:
          requests:
            storage: 2Gi
