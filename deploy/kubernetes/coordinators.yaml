apiVersion: v1
kind: Service
metadata: {name: coordinator}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # they must find each other before any is ready
  selector: {app: cairn-coordinator}
  ports:
    - {name: raft, port: 7101}
    - {name: session, port: 7201}
    - {name: admin, port: 7301}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: coordinator}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: cairn-coordinator}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: coordinator}
spec:
  serviceName: coordinator
  replicas: 3
  # All pods start at once, because founding a cluster needs all members. An update still replaces
  # them one by one, and waits until each is ready.
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  selector: {matchLabels: {app: cairn-coordinator}}
  template:
    metadata: {labels: {app: cairn-coordinator}}
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: {matchLabels: {app: cairn-coordinator}}
              topologyKey: kubernetes.io/hostname
      containers:
        - name: cairn
          image: cairn
          args: [coordinator, --config, /etc/cairn/coordinator.yaml]
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: CAIRN_CONFIG, value: /etc/cairn/client.yaml}
          envFrom: [{secretRef: {name: store, optional: true}}]
          resources: {requests: {cpu: "1", memory: 2Gi}, limits: {memory: 2Gi}}
          ports:
            - {name: raft, containerPort: 7101}
            - {name: session, containerPort: 7201}
            - {name: admin, containerPort: 7301}
          # This probe checks only that the process responds. A restart would not bring back a
          # missing leader.
          startupProbe:
            httpGet: {scheme: HTTPS, path: /, port: admin}
            periodSeconds: 5
            failureThreshold: 120
          livenessProbe:
            httpGet: {scheme: HTTPS, path: /, port: admin}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A coordinator is ready once it has caught up with a leader. Only then may the next one
          # be restarted.
          readinessProbe:
            exec: {command: [bash, -c, 'cairn leader show --coordinators "$POD.coordinator:7301"']}
            periodSeconds: 30
            timeoutSeconds: 15
            failureThreshold: 2
          # A leader transfers leadership first. The process is stopped even if the transfer fails.
          lifecycle:
            preStop:
              exec:
                command: [bash, -c, 'if cairn leader show | grep -q "^$POD "; then cairn leader transfer --yes; fi']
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
        - {name: config, configMap: {name: coordinator}}
        - {name: keys, secret: {secretName: coordinator-keys, defaultMode: 0440}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 10Gi}}
