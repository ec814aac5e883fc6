# .ci/manifests renders this file from deploy/helm. See kustomization.yaml.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: agent
  labels:
    app: cairn-agent
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: agent
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow # An agent that cannot register must not block a node.
  selector: {matchLabels: {app: cairn-agent}}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: agent
  labels:
    app: cairn-agent
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: agent
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: agent
  labels:
    app: cairn-agent
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: agent
data:
  agent.yaml: |
    blobStore: s3a://BUCKET/cairn
    certificates:
      from:
      - coordinator-0.coordinator:7301
      - coordinator-1.coordinator:7301
      - coordinator-2.coordinator:7301
      tokenFile: /join/token
    coordinators:
    - coordinator-0.coordinator:7201
    - coordinator-1.coordinator:7201
    - coordinator-2.coordinator:7201
    data:
      advertisedHost: ${POD}.agent
      bind: 0.0.0.0:7401
    dataDir: /var/lib/cairn/data
    id: ${POD}
    log:
      format: json
    metrics:
      bind: 0.0.0.0:7501
    security:
      openMetrics: true
    slots: 8
    stopTimeoutSeconds: 60
    tls:
      authorities: /trust/ca.crt
      certificate: /identity/tls.crt
      key: /identity/tls.key
    zone: ${ZONE}
---
apiVersion: v1
kind: Service
metadata:
  name: agent
  labels:
    app: cairn-agent
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: agent
spec:
  clusterIP: None
  publishNotReadyAddresses: true # An agent that is stopping still exchanges records.
  selector: {app: cairn-agent}
  ports:
    - {name: data, port: 7401}
    - {name: metrics, port: 7501}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: agent
  labels:
    app: cairn-agent
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: agent
spec:
  serviceName: agent
  replicas: 2
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  minReadySeconds: 30
  selector: {matchLabels: {app: cairn-agent}}
  template:
    metadata:
      labels:
        app: cairn-agent
        app.kubernetes.io/name: cairn
        app.kubernetes.io/instance: cairn
        app.kubernetes.io/component: agent
    spec:
      serviceAccountName: agent
      automountServiceAccountToken: false # Jobs run here.
      terminationGracePeriodSeconds: 60
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: cairn-agent}}
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: cairn-agent}}
      containers:
        - args: [agent, --config, /etc/cairn/agent.yaml]
          name: cairn
          image: cairn:latest
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          envFrom: [{secretRef: {name: store}}]
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - name: ZONE
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - {name: CAIRN_JAVA_OPTS, value: ""}
          resources: {"limits":{"memory":"4Gi"},"requests":{"cpu":"2","memory":"4Gi"}}
          ports:
            - {name: data, containerPort: 7401}
            - {name: metrics, containerPort: 7501}
          startupProbe:
            httpGet: {scheme: HTTPS, path: /live, port: metrics}
            failureThreshold: 300
            periodSeconds: 2
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {scheme: HTTPS, path: /live, port: metrics}
            failureThreshold: 20
            periodSeconds: 30
            timeoutSeconds: 25
          readinessProbe:
            httpGet: {scheme: HTTPS, path: /ready, port: metrics}
            failureThreshold: 3
            periodSeconds: 3
            timeoutSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /var/lib/cairn}
            - {name: config, mountPath: /etc/cairn, readOnly: true}
            - {name: identity, mountPath: /identity}
            - {name: join, mountPath: /join, readOnly: true}
            - {name: trust, mountPath: /trust, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: agent}}
        # The pod's own key stays in its memory.
        - {name: identity, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
        # Only these coordinators accept this token, only for this pod, and only while it exists.
        - name: join
          projected:
            sources:
              - serviceAccountToken:
                  path: token
                  audience: coordinator.cairn
                  expirationSeconds: 600
        - {name: trust, configMap: {name: trust}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 50Gi}}
