apiVersion: v1
kind: Service
metadata: {name: agent}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # they must find each other before any is ready
  selector: {app: cairn-agent}
  ports:
    - {name: data, port: 7401}
    - {name: metrics, port: 7501}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: agent}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: cairn-agent}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: agent}
spec:
  serviceName: agent
  replicas: 2
  podManagementPolicy: Parallel
  # Agents are updated one by one. Each update restarts the agent's jobs, unless the agent is
  # drained first.
  updateStrategy: {type: RollingUpdate}
  minReadySeconds: 30 # jobs run again before the next one goes
  selector: {matchLabels: {app: cairn-agent}}
  template:
    metadata: {labels: {app: cairn-agent}}
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false # jobs run here
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                labelSelector: {matchLabels: {app: cairn-agent}}
                topologyKey: kubernetes.io/hostname
      containers:
        - name: cairn
          image: cairn
          args: [agent, --config, /etc/cairn/agent.yaml]
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          envFrom: [{secretRef: {name: store, optional: true}}]
          resources: {requests: {cpu: "2", memory: 4Gi}, limits: {memory: 4Gi}}
          ports:
            - {name: data, containerPort: 7401}
            - {name: metrics, containerPort: 7501}
          # This probe checks only that the process responds. An agent's tasks keep running without
          # a leader.
          startupProbe:
            httpGet: {scheme: HTTPS, path: /metrics, port: metrics}
            periodSeconds: 5
            failureThreshold: 120
          livenessProbe:
            httpGet: {scheme: HTTPS, path: /metrics, port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/cairn}
            - {name: config, mountPath: /etc/cairn}
            - {name: keys, mountPath: /keys}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: agent}}
        - {name: keys, secret: {secretName: agent-keys, defaultMode: 0440}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 50Gi}}
