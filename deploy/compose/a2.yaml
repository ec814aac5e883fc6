# Agent a2 of deploy/compose.yaml. docs/configuration.md explains every key.
id: a2
dataDir: /var/lib/cairn/a2
data: {bind: "172.30.77.22:7401"}
coordinators: ["172.30.77.11:7201", "172.30.77.12:7201", "172.30.77.13:7201"]
slots: 8
blobStore: hdfs://172.30.77.31:8020/cairn
tls:
  certificate: /var/lib/cairn/keys/a2.pem
  key: /var/lib/cairn/keys/a2.key
  authorities: /var/lib/cairn/keys/authorities.pem
stopTimeoutSeconds: 30 # the stop_grace_period of compose.yaml
