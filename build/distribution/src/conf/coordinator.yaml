# Configures a coordinator. A cluster has three or five, each with such a file and its own id.
#
#   bin/cairn coordinator --config conf/coordinator.yaml
#
# The Java heap is a quarter of the memory, at most 1 GiB. To change it, set for example
# CAIRN_JAVA_OPTS=-Xmx512m.
#
# Optional keys are commented out, and show their default or an example. The whole file is validated
# before the process starts. docs/configuration.md describes all keys.

# Which of the members this process is.
id: c1

# A directory for this coordinator only. It holds the Raft log, the vote and snapshots of the state.
# Choose a disk with a fast fsync, and one that jobs cannot fill.
dataDir: /var/lib/cairn/c1

# Set this to true on the initial members, so that they form the cluster at their first start. Set it
# to false on a member that is added later.
bootstrap: true

# All coordinators, this one among them, with the addresses under which the others reach them.
members:
  - {id: c1, raft: "127.0.0.1:7101", session: "127.0.0.1:7201", admin: "127.0.0.1:7301"}
  - {id: c2, raft: "127.0.0.1:7102", session: "127.0.0.1:7202", admin: "127.0.0.1:7302"}
  - {id: c3, raft: "127.0.0.1:7103", session: "127.0.0.1:7203", admin: "127.0.0.1:7303"}

# Where checkpoints go; the same for every process of the cluster, and for no other cluster.
blobStore: hdfs://localhost:8020/cairn

# Where this process listens, if not at its own addresses above.
#bind:
#  raft: "127.0.0.1:7101"
#  session: "127.0.0.1:7201"
#  admin: "127.0.0.1:7301"

# The admin port serves all its paths below this prefix too. Set it only for a reverse proxy that
# does not remove its prefix.
#pathPrefix: /cairn

#raft:
# How long a follower waits for the leader's heartbeat before it starts an election. By default, the
# timeout adapts: it is 300 ms on an idle machine and longer on a busy one. The second follower waits
# maxElectionDelayMillis longer than the first.
#  electionTimeoutMillis: 300
#  maxElectionDelayMillis: 100
# The interval between snapshots of the state. It limits how much log a restart has to replay.
#  snapshotIntervalSeconds: 60

# How long an agent may send no heartbeat before its tasks count as lost. By default, the lease is
# 3 s, and grows while heartbeats arrive late.
#agentLeaseMillis: 3000

# To notice a frozen or unreachable agent sooner, let the lease shrink while the leadership is stable,
# with for example "shortestAgentLeaseMillis: 1200" on all coordinators. That key cannot be combined
# with agentLeaseMillis.

# Whether the leader excludes sick agents, and hands over if it is sick itself. With false, Cairn only
# raises alarms. Set the same value on all coordinators.
#selfHealing: true

# Stops the cluster from writing formats that the previous release cannot read. Set it before an
# upgrade that you may want to roll back, and remove it once you keep the new release.
#formatLevel: 15

# The entries of the Raft log whose events are refused if their rules throw. Set it only as
# docs/runbooks.md#refuse-the-events-of-an-entry says.
#refuseEntries: [1607-d704fb12]

# The interval between searches for orphaned files in the blob store.
#orphanSweepSeconds: 600

# Enables TLS on every port and connection. Either all processes of a cluster use TLS, or none does.
# 'cairn tls' creates the files. They are reloaded when they change.
#tls:
#  certificate: /etc/cairn/tls/c1.pem
#  key: /etc/cairn/tls/c1.key
#  authorities: /etc/cairn/tls/authorities.pem

# Hadoop properties, as strings, and the directory of core-site.xml and hdfs-site.xml.
#hadoop: {}
#hadoopConfDir: /etc/hadoop/conf

# This process's identity for an HDFS with Kerberos. By default, it comes from the ticket cache.
#kerberosPrincipal: cairn/_HOST@EXAMPLE.COM
#kerberosKeytab: /etc/cairn/cairn.keytab

# The format of the log on standard error: dated, json, or plain, which is the default and has no date.
log:
  format: dated

# Authentication and roles; see docs/security.md. Without them, the process listens on loopback only.
# 'cairn token' creates the files. They are reloaded when they change. A token that is
# created with --days expires.
#security:
#  tokens: /etc/cairn/tokens
#  coordinatorSecret: /etc/cairn/coordinator.secret
#  agentSecret: /etc/cairn/agent.secret
#  certificates: {}
#  openMetrics: false
# Set this to true to listen beyond loopback without TLS or authentication. Everybody on that
# network may then do everything.
#  allowInsecure: false
# Further names to which a server on loopback answers without authentication, such as a proxy's.
#  hostNames: [ops.example]

# With this section the coordinator writes the files tls.certificate and tls.key itself, and renews
# them. It also issues the certificates of agents in Kubernetes; see docs/kubernetes.md.
#certificates:
#  authorityCertificate: /etc/cairn/tls/authorities.pem
#  authorityKey: /etc/cairn/tls/authority.key
#  lifetimeDays: 30
#  hosts: [localhost]
#  agents:
#    namespace: cairn
#    serviceAccount: agent
#    otherServiceAccounts: ["pool-*"]
#    audience: coordinator.cairn
#    domains: [agent]
#    apiServer: "kubernetes.default.svc:443"
#    ownAccount: /var/run/secrets/kubernetes.io/serviceaccount
