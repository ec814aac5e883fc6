# .ci/manifests renders this file from deploy/helm. See kustomization.yaml.
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: coordinator
  labels:
    app: cairn-coordinator
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: coordinator
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: cairn-coordinator}}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: coordinator
  labels:
    app: cairn-coordinator
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: coordinator
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: coordinator
  labels:
    app: cairn-coordinator
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: coordinator
data:
  coordinator.yaml: |
    bind:
      admin: 0.0.0.0:7301
      raft: 0.0.0.0:7101
      session: 0.0.0.0:7201
    blobStore: s3a://BUCKET/cairn
    bootstrap: true
    certificates:
      agents:
        audience: coordinator.cairn
        domains:
        - agent
        - agent.cairn
        - agent.cairn.svc
        - agent.cairn.svc.cluster.local
        namespace: cairn
        serviceAccount: agent
      authorityCertificate: /authority/tls.crt
      authorityKey: /authority/tls.key
      hosts:
      - localhost
      - 127.0.0.1
      - coordinator
      - ${POD}.coordinator
      - coordinator.cairn
      - ${POD}.coordinator.cairn
      - coordinator.cairn.svc
      - ${POD}.coordinator.cairn.svc
      - coordinator.cairn.svc.cluster.local
      - ${POD}.coordinator.cairn.svc.cluster.local
      - admin
      - admin.cairn
      - admin.cairn.svc
      - admin.cairn.svc.cluster.local
    dataDir: /var/lib/cairn/data
    id: ${POD}
    log:
      format: json
    members:
    - admin: coordinator-0.coordinator:7301
      id: coordinator-0
      raft: coordinator-0.coordinator:7101
      session: coordinator-0.coordinator:7201
    - admin: coordinator-1.coordinator:7301
      id: coordinator-1
      raft: coordinator-1.coordinator:7101
      session: coordinator-1.coordinator:7201
    - admin: coordinator-2.coordinator:7301
      id: coordinator-2
      raft: coordinator-2.coordinator:7101
      session: coordinator-2.coordinator:7201
    security:
      tokens: /tokens/tokens
    tls:
      authorities: /trust/ca.crt
      certificate: /identity/tls.crt
      key: /identity/tls.key
---
# The configuration of the cairn command in pods.
apiVersion: v1
kind: ConfigMap
metadata:
  name: client
  labels:
    app: cairn-coordinator
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: coordinator
data:
  client.yaml: |
    coordinators:
      - coordinator-0.coordinator:7301
      - coordinator-1.coordinator:7301
      - coordinator-2.coordinator:7301
    authorities: /trust/ca.crt
    tokenFile: /client/token
    requestTimeoutSeconds: 15
---
# The coordinators ask Kubernetes which pod an agent's token belongs to.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: cairn:cairn:coordinator
  labels:
    app: cairn-coordinator
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: coordinator
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:auth-delegator"}
subjects: [{kind: ServiceAccount, name: coordinator, namespace: "cairn"}]
---
apiVersion: v1
kind: Service
metadata:
  name: coordinator
  labels:
    app: cairn-coordinator
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: coordinator
spec:
  clusterIP: None
  publishNotReadyAddresses: true # They must find each other before any is ready.
  selector: {app: cairn-coordinator}
  ports:
    - {name: raft, port: 7101}
    - {name: session, port: 7201}
    - {name: admin, port: 7301}
---
# The dashboard and the API, on any coordinator that is ready.
apiVersion: v1
kind: Service
metadata:
  name: admin
  labels:
    app: cairn-coordinator
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: coordinator
spec:
  selector: {app: cairn-coordinator}
  ports: [{name: admin, port: 7301, appProtocol: https}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: coordinator
  labels:
    app: cairn-coordinator
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: coordinator
spec:
  serviceName: coordinator
  replicas: 3
  # All pods start at once, because founding a cluster needs all members. An update still replaces
  # them one by one, and waits until each is ready.
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  minReadySeconds: 30
  selector: {matchLabels: {app: cairn-coordinator}}
  template:
    metadata:
      labels:
        app: cairn-coordinator
        app.kubernetes.io/name: cairn
        app.kubernetes.io/instance: cairn
        app.kubernetes.io/component: coordinator
    spec:
      serviceAccountName: coordinator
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
          labelSelector: {matchLabels: {app: cairn-coordinator}}
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: {matchLabels: {app: cairn-coordinator}}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: cairn-coordinator
            topologyKey: kubernetes.io/hostname
      containers:
        - args: [coordinator, --config, /etc/cairn/coordinator.yaml]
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
            - {name: CAIRN_CONFIG, value: /client/client.yaml}
            - {name: CAIRN_JAVA_OPTS, value: ""}
          resources: {"limits":{"memory":"2Gi"},"requests":{"cpu":"1","memory":"2Gi"}}
          ports:
            - {name: raft, containerPort: 7101}
            - {name: session, containerPort: 7201}
            - {name: admin, containerPort: 7301}
          startupProbe:
            httpGet: {scheme: HTTPS, path: /live, port: admin}
            failureThreshold: 300
            periodSeconds: 2
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {scheme: HTTPS, path: /live, port: admin}
            failureThreshold: 20
            periodSeconds: 30
            timeoutSeconds: 25
          readinessProbe:
            httpGet: {scheme: HTTPS, path: /ready, port: admin}
            failureThreshold: 3
            periodSeconds: 3
            timeoutSeconds: 5
          volumeMounts:
            - {name: data, mountPath: /var/lib/cairn}
            - {name: config, mountPath: /etc/cairn, readOnly: true}
            - {name: identity, mountPath: /identity}
            - {name: authority, mountPath: /authority, readOnly: true}
            - {name: tokens, mountPath: /tokens, readOnly: true}
            - {name: client, mountPath: /client, readOnly: true}
            - {name: trust, mountPath: /trust, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: coordinator}}
        # The pod's own key stays in its memory.
        - {name: identity, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
        - {name: authority, secret: {secretName: authority, defaultMode: 0440}}
        - name: tokens
          secret:
            secretName: tokens
            defaultMode: 0440
            items: [{key: tokens, path: tokens}]
        # Whoever can run a command in this pod has the authority's key, and so is an admin anyway.
        - name: client
          projected:
            defaultMode: 0440
            sources:
              - configMap: {name: client}
              - secret: {name: tokens, items: [{key: admin, path: token}]}
        - {name: trust, configMap: {name: trust}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
