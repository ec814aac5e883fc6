# Configures a task agent, which runs the tasks of jobs. Run one on each machine, with its own id.
#
#   bin/cairn agent --config conf/agent.yaml
#
# The Java heap is a quarter of the memory. To change it, set for example CAIRN_JAVA_OPTS=-Xmx4g.
#
# Optional keys are commented out, and show their default or an example. The whole file is validated
# before the process starts. docs/configuration.md describes all keys.

# The agent's permanent name, which must be unique in the cluster.
id: a1

# A directory for this agent only. It holds the state of running tasks, local snapshots that avoid
# downloads after a restart, and copies of other agents' state.
dataDir: /var/lib/cairn/a1

# The address that receives records from other agents. advertisedHost is needed if bind is 0.0.0.0.
data:
  bind: "127.0.0.1:7401"
#  advertisedHost: 127.0.0.1

# Session addresses of the coordinators.
coordinators: ["127.0.0.1:7201", "127.0.0.1:7202", "127.0.0.1:7203"]

# How many operator chains may run here. The tasks of a chain share one thread and one slot.
#slots: 8

# The agent's failure domain, such as a rack or an availability zone. Standbys are placed in another
# zone than their tasks. By default, each host is a zone.
#zone: eu-west-1a

# The pool whose jobs the agent runs.
#pool: default

# The checkpoint storage. It must be the same as the coordinators'.
blobStore: hdfs://localhost:8020/cairn

# The bandwidth limit for all uploads of this agent together. 0 means no limit.
#uploadBytesPerSecond: 0

# The bandwidth limit for copying other agents' state, as a standby or before a move. 0 means no
# limit.
#copyBytesPerSecond: 0

#state:
# Native memory for the keyed state of all tasks together, outside the Java heap, and the share of
# it that write buffers may use.
#  memoryBytes: 268435456
#  writeBufferPercent: 50
# The share of the Java heap in which Flink jobs keep state as objects.
#  objectHeapPercent: 25

# Enables TLS on every port and connection. Either all processes of a cluster use TLS, or none does.
# 'cairn tls' creates the files. They are reloaded when they change.
#tls:
#  certificate: /etc/cairn/tls/a1.pem
#  key: /etc/cairn/tls/a1.key
#  authorities: /etc/cairn/tls/authorities.pem

# Hadoop properties, as strings, and the directory of core-site.xml and hdfs-site.xml.
#hadoop: {}
#hadoopConfDir: /etc/hadoop/conf

# This process's identity for an HDFS with Kerberos. By default, it comes from the ticket cache.
#kerberosPrincipal: cairn/_HOST@EXAMPLE.COM
#kerberosKeytab: /etc/cairn/cairn.keytab

# The address at which the agent serves its metrics. If Prometheus runs on another machine, choose an
# address that it can reach, such as "0.0.0.0:7501" (with TLS and tokens). An address that is set here
# must be free. If none is set, the agent accepts any free port.
#metrics:
#  bind: "127.0.0.1:7501"

# The format of the log on standard error: dated, json, or plain, which is the default and has no date.
log:
  format: dated

# Authentication and roles; see docs/security.md. Without them, the process listens on loopback only.
# 'cairn token' creates the files. They are reloaded when they change.
#security:
#  tokens: /etc/cairn/agent.tokens
#  agentSecret: /etc/cairn/agent.secret
#  openMetrics: false
# Set this to true to listen beyond loopback without TLS or authentication. Everybody on that
# network may then do everything.
#  allowInsecure: false
# Further names to which a server on loopback answers without authentication, such as a proxy's.
#  hostNames: [ops.example]

# How long the supervisor waits between SIGTERM and the kill. The agent uses that time to have its
# tasks moved to other agents.
#stopTimeoutSeconds: 60

# How long the agent may reach no coordinator before it pauses the sinks that have no fencing, such
# as Flink's upserts. 0 switches the pause off.
#pauseUnfencedSinksSeconds: 30

# In Kubernetes, the agent can get its certificate from a coordinator; see docs/kubernetes.md.
#certificates:
#  from: ["127.0.0.1:7301"]
#  tokenFile: /join/token
