# deployments/kubernetes/generate writes this file from the Helm chart.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: worker
  labels:
    app.kubernetes.io/name: worker
    app.kubernetes.io/part-of: zkp-network
spec:
  # If a worker may be unavailable, an update needs no room for one more. 50% of a single worker is none.
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: worker
  template:
    metadata:
      labels:
        app.kubernetes.io/name: worker
        app.kubernetes.io/part-of: zkp-network
      annotations:
        prometheus.io/path: /metrics
        prometheus.io/port: "8100"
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
      # This is longer than ZKP_DRAIN_GRACE_S. A worker ends when the leader has acknowledged all its proofs.
      terminationGracePeriodSeconds: 1860
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: worker
      initContainers:
        # Kubernetes makes a Secret's files readable for the pod's group. The program refuses such a key, so copy it.
        - name: keys
          image: zkp-worker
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
            - /run/secrets/keys/inputs-private.pem
            - /run/secrets/keys/receipt.crt
            - /run/secrets/keys/receipt.key
            - /run/zkp
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 10m
              memory: 16Mi
          volumeMounts:
            - name: keys
              mountPath: /run/secrets/keys
              readOnly: true
            - name: run
              mountPath: /run/zkp
      containers:
        - name: worker
          image: zkp-worker
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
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
              value: "2"
            - name: ZKP_THREADS
              value: "2"
            # Proofs may use the requested memory. The limit is higher, for everything else.
            - name: ZKP_MEMORY_MIB
              valueFrom:
                resourceFieldRef:
                  resource: requests.memory
                  divisor: 1Mi
            - name: ZKP_KEY_MEMORY_MIB
              value: "1024"
            - name: ZKP_KEY_DISK_MIB
              value: "8192"
            - name: ZKP_DRAIN_GRACE_S
              value: "1800"
            - name: ZKP_LOG_JSON
              value: "true"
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
              cpu: "2"
              memory: 4Gi
              ephemeral-storage: 13Gi
            limits:
              cpu: "4"
              memory: 5Gi
              ephemeral-storage: 14Gi
          volumeMounts:
            - name: run
              mountPath: /run/zkp
              readOnly: true
            - name: data
              mountPath: /var/lib/zkp
      volumes:
        - name: keys
          secret:
            secretName: worker-keys
            defaultMode: 0400
        - name: run
          emptyDir:
            medium: Memory
            sizeLimit: 1Mi
        # If the pod is lost, the next one downloads the keys again, and unacknowledged proofs are made again.
        # The keys of running proofs are never removed, so the size is ZKP_KEY_DISK_MIB, plus the memory for the keys
        # of running proofs, plus 1 GiB.
        - name: data
          emptyDir:
            sizeLimit: 13Gi
