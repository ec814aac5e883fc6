# A cluster to try, on one node with two processors and 6 GiB of memory. It runs an example job, and
# keeps its checkpoints on a volume of that node, so it does not survive the loss of the node.
#
#   helm install cairn deploy/helm -f deploy/helm/one-node.yaml
store: file:///shared/store
sharedVolume: {enabled: true}
minReadySeconds: 5

coordinator:
  onePerNode: false
  storage: 1Gi
  resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 1Gi}}
  # Without the optimizing compiler, five processes start faster on few processors.
  javaOptions: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC

agent:
  storage: 5Gi
  resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 2Gi}}
  javaOptions: -XX:TieredStopAtLevel=1 -XX:+UseSerialGC

jobs:
  flights:
    jar: /opt/cairn/lib/cairn-examples-{{ .Chart.AppVersion }}.jar
    class: io.cairn.examples.flights.FlightDelays
    arguments:
      input: file:///opt/cairn/examples/data/flights-2001-20k.csv
      output: file:///shared/flights
      repeat: "100"
      ratePerSecond: "100"
    settings: {intervalMillis: 5000}
