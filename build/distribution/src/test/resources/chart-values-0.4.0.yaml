# The default values of the chart of release 0.4.0.
store: ''
storeSecret: ''
hadoop: {}
sharedVolume: {enabled: false, size: 10Gi, storageClass: '', accessMode: ReadWriteOnce}
image:
  repository: cairn
  tag: ''
  pullPolicy: IfNotPresent
  pullSecrets: []
namePrefix: null
clusterDomain: cluster.local
minReadySeconds: 30
coordinator:
  replicas: 3
  onePerNode: true
  resources:
    requests: {cpu: '1', memory: 2Gi}
    limits: {memory: 2Gi}
  storage: 10Gi
  storageClass: ''
  javaOptions: ''
  config: {}
  env: []
  volumes: []
  volumeMounts: []
  podAnnotations: {}
  serviceAccountAnnotations: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ''
agent:
  replicas: 2
  autoscaled: false
  slots: 8
  stopTimeoutSeconds: 60
  zoneFrom: node
  resources:
    requests: {cpu: '2', memory: 4Gi}
    limits: {memory: 4Gi}
  storage: 50Gi
  storageClass: ''
  javaOptions: ''
  config: {}
  env: []
  volumes: []
  volumeMounts: []
  podAnnotations: {}
  serviceAccountAnnotations: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ''
authority:
  existingSecret: ''
  existingConfigMap: ''
  hosts: []
tokens:
  existingSecret: ''
  extra: []
networkPolicy:
  enabled: true
  clients:
  - namespaceSelector: {}
monitoring:
  enabled: false
  labels: {}
backup: {target: '', schedule: 17 3 * * *, keep: 7}
jobs: {}
commands:
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
