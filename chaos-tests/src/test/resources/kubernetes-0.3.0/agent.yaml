# All agents share this file. POD is the pod's name.
id: ${POD}
dataDir: /var/lib/cairn/data
data: {bind: "0.0.0.0:7401", advertisedHost: "${POD}.agent"}
coordinators: ["coordinator-0.coordinator:7201", "coordinator-1.coordinator:7201", "coordinator-2.coordinator:7201"]
slots: 8
blobStore: s3a://BUCKET/cairn
metrics: {bind: "0.0.0.0:7501"}
tls: {certificate: "/keys/${POD}.pem", key: "/keys/${POD}.key", authorities: /keys/authorities.pem}
# The metrics need no token. The probe has none, and a job must not be able to find one on its
# agent.
security: {agentSecret: /keys/agent.secret, openMetrics: true}
log: {format: json}
