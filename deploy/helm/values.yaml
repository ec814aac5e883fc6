# The values of Cairn's chart. docs/kubernetes.md explains how they work together.

# A parent chart can name this as the condition of its dependency.
enabled: true

# The store for checkpoints, such as s3a://bucket/cairn or hdfs://namenode:8020/cairn. Required.
store: ""
# A Secret whose keys become environment variables of all pods that use the store, such as
# AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
storeSecret: ""
# Hadoop properties for the store, such as fs.s3a.endpoint. Write numbers in quotes.
hadoop: {}

# A volume that all pods mount at /shared. It serves a store like file:///shared/store on one node,
# or on several nodes if its class supports ReadWriteMany.
sharedVolume:
  enabled: false
  size: 10Gi
  storageClass: ""
  accessMode: ReadWriteOnce

image:
  repository: cairn
  # The default is the chart's version, which is the tag that deploy/docker/build gives.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# All names begin with this. The default is the release's name and a hyphen. It cannot be changed
# later, because the coordinators' addresses are in their log.
namePrefix: null
clusterDomain: cluster.local
# How long a new pod must be ready before the next one is replaced. It should be at least the time
# for which your DNS caches the old address of a pod.
minReadySeconds: 30

# Labels for all objects and pods, except the claims of coordinators and agents.
commonLabels: {}

# These keys are added to what the Pod Security Standard "restricted" requires, or replace it. On
# OpenShift, which assigns the ids, set each of the three to null.
podSecurityContext:
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
containerSecurityContext: {}

rbac:
  # If false, the chart has nothing outside its namespace, and an administrator must create the
  # ClusterRoleBinding. Helm prints the command.
  create: true

coordinator:
  # 3 or 5. To change it later, see "Change the coordinators" in docs/operations.md.
  replicas: 3
  # If true, no two coordinators share a node, so the cluster needs three nodes.
  onePerNode: true
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}
  # Kubernetes does not let these two change after the install.
  storage: 10Gi
  storageClass: ""
  javaOptions: ""
  # More keys for the configuration file; see docs/configuration.md.
  config: {}
  env: []
  volumes: []
  volumeMounts: []
  podAnnotations: {}
  serviceAccountAnnotations: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  podLabels: {}
  # The rule of onePerNode is added to this.
  affinity: {}
  # These replace the default, which prefers different zones and nodes. A constraint without a
  # labelSelector selects the pods of its own kind.
  topologySpreadConstraints: []
  initContainers: []
  sidecars: []
  # Each probe takes Kubernetes' keys for its timing, such as failureThreshold, or "enabled: false".
  probes: {startup: {}, liveness: {}, readiness: {}}

# The agents of the default pool. The keys that the coordinators have too mean the same here.
agent:
  # A job moves without a restart only if it fits on the other agents, so keep one agent spare.
  # An upgrade that does not change this number keeps the one that "kubectl scale" has set.
  replicas: 2
  # If true, the number of agents belongs to an autoscaler, and no upgrade changes it.
  autoscaled: false
  slots: 8
  # The time that an agent has to move its tasks away when its pod is deleted.
  stopTimeoutSeconds: 60
  # What an agent names as its zone, in which no standby of its tasks is placed: "node", or "zone"
  # for the label topology.kubernetes.io/zone of its pod, which Kubernetes sets from 1.35 on.
  zoneFrom: node
  resources:
    requests: {cpu: "2", memory: 4Gi}
    limits: {memory: 4Gi}
  storage: 50Gi
  storageClass: ""
  javaOptions: ""
  config: {}
  # Jobs can read these variables and volumes.
  env: []
  volumes: []
  volumeMounts: []
  podAnnotations: {}
  serviceAccountAnnotations: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ""
  podLabels: {}
  affinity: {}
  topologySpreadConstraints: []
  initContainers: []
  sidecars: []
  probes: {startup: {}, liveness: {}, readiness: {}}

# Further pools of agents, by name. A job runs in one if it has the key "pool". A pool has two agents
# unless it sets "replicas" or "autoscaled". It takes every other key of "agent" from there, and a
# key that it sets replaces the whole value. Only pools have the first three keys of this example:
#
#   pools:
#     payments:
#       # An image that is built from Cairn's image of the same release.
#       image: "registry.example/cairn-payments:{{ .Chart.AppVersion }}"
#       # Secrets whose keys become environment variables. They override those of storeSecret.
#       secrets: [payments-database]
#       # An existing service account. By default, the chart creates one for each pool.
#       serviceAccount: payments
#       javaOptions: -Xmx6g -Duser.timezone=Europe/Berlin
#       resources: {requests: {cpu: "4", memory: 12Gi}, limits: {memory: 12Gi}}
pools: {}

authority:
  # By default the chart creates a certificate authority, and keeps it. To bring your own, name a
  # Secret with tls.crt and tls.key, and a ConfigMap whose key ca.crt has the trusted authorities.
  existingSecret: ""
  existingConfigMap: ""
  # More certificates in PEM format that all pods trust, while the chart's authority is replaced.
  alsoTrusted: ""
  # More names for the coordinators' certificates, such as that of a load balancer.
  hosts: []

tokens:
  # By default the chart creates three tokens, and keeps them. To bring your own, name a Secret with
  # the token file under the key "tokens", and tokens under "admin", "operator" and "prometheus".
  existingSecret: ""
  # More lines for the token file, as "cairn token create" writes them. They hold only hashes.
  extra: []

# An Ingress for the dashboard and the API. The chart annotates it for ingress-nginx. Tell any other
# controller that the backend speaks only HTTPS, and that a request may have 256 MiB.
ingress:
  enabled: false
  host: ""
  # The path on that host, such as /cairn. The controller need not remove it.
  path: /
  className: ""
  # These are added to the chart's annotations, or replace them.
  annotations: {}
  # The Secret with the certificate for the host. The default is the controller's certificate.
  tlsSecret: ""

networkPolicy:
  enabled: true
  # Who may reach the dashboard, the API and the metrics, as the peers of a NetworkPolicy. By
  # default these are all pods of the Kubernetes cluster.
  clients:
    - namespaceSelector: {}
  # The ports of agents at which those clients may reach the metric reporters of Flink jobs. Give
  # a port, a range, or "" for none. A reporter asks for no token.
  reporterPorts: 9249-9348

# PodMonitors and a PrometheusRule, which need the Prometheus Operator.
monitoring:
  enabled: false
  # Labels by which your Prometheus selects them.
  labels: {}

backup:
  # Where a CronJob copies a savepoint of each running job. Without a target there is no backup.
  target: ""
  schedule: "17 3 * * *"
  keep: 7

# The jobs to run, by name. Each has the keys of a job file (docs/upgrading-jobs.md). Its jar is a
# URL, a path in Cairn's image, or a path in the job's own image:
#
#   jobs:
#     revenue:
#       image: registry.example/revenue:1.4
#       jar: /app/revenue.jar
#       class: com.example.Revenue
#       settings: {commitGoalMillis: 2000, maxParallelism: 16}
#
# A Flink job has the key sql or flink, and an image with Flink (docs/kubernetes.md).
jobs: {}

# The store of a lost cluster, or the target of its backups. Each listed job that this cluster does
# not know continues from there, and none starts without state. Remove this once the jobs run.
recoverFrom: ""

# The Job of Kubernetes that applies the list after each install, upgrade and rollback.
hook:
  # More options of "cairn job apply" for all jobs, such as --timeout=1800.
  extraArgs: []
  # If true, the Job and its log stay until the next upgrade. It then also runs on after Helm has
  # given up waiting for it, and "helm uninstall" leaves it behind.
  keep: false

# The pods that apply the jobs and make backups.
commands:
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
  env: []
  volumes: []
  volumeMounts: []
  podLabels: {}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  priorityClassName: ""
  # A sidecar goes here, with "restartPolicy: Always", because it must not keep the pod running.
  initContainers: []
