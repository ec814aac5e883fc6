# All coordinators share this file. POD is the pod's name.
id: ${POD}
dataDir: /var/lib/cairn/data
# This setting can stay, because a cluster is founded only if all members report an empty log.
bootstrap: true
members:
  - {id: coordinator-0, raft: "coordinator-0.coordinator:7101", session: "coordinator-0.coordinator:7201", admin: "coordinator-0.coordinator:7301"}
  - {id: coordinator-1, raft: "coordinator-1.coordinator:7101", session: "coordinator-1.coordinator:7201", admin: "coordinator-1.coordinator:7301"}
  - {id: coordinator-2, raft: "coordinator-2.coordinator:7101", session: "coordinator-2.coordinator:7201", admin: "coordinator-2.coordinator:7301"}
bind: {raft: "0.0.0.0:7101", session: "0.0.0.0:7201", admin: "0.0.0.0:7301"}
blobStore: s3a://BUCKET/cairn
tls: {certificate: "/keys/${POD}.pem", key: "/keys/${POD}.key", authorities: /keys/authorities.pem}
security: {tokens: /keys/tokens, agentSecret: /keys/agent.secret}
log: {format: json}
