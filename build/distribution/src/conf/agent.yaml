# A task agent: runs the tasks of jobs. One for each machine, with an id of its own.
#
#   bin/cairn agent --config conf/agent.yaml
#
# Its Java heap is a quarter of the memory. Another: CAIRN_JAVA_OPTS=-Xmx4g before it.
#
# A line that begins with # and a word shows a key with its default. Everything is checked before
# anything starts. All keys: docs/configuration.md

# Names the agent for ever; unique in the cluster.
id: a1

# Belongs to this agent alone: state of running tasks, and local copies that save downloads after a
# restart.
dataDir: /var/lib/cairn/a1

# Where the records of other agents come in. advertisedHost is needed if bind is 0.0.0.0.
data:
  bind: "127.0.0.1:7401"
#  advertisedHost: 127.0.0.1

# Session addresses of the coordinators.
coordinators: ["127.0.0.1:7201", "127.0.0.1:7202", "127.0.0.1:7203"]

# How many tasks may run here.
#slots: 8

# The same as the coordinators'.
blobStore: hdfs://localhost:8020/cairn

# For all uploads of this agent together; 0: unlimited.
#uploadBytesPerSecond: 0

#state:
# Native memory for the keyed state of all tasks together, outside the Java heap, and the share of
# it that new rows may take until they are flushed.
#  memoryBytes: 268435456
#  writeBufferPercent: 50

# TLS on every port, and to every other process: all of a cluster have it, or none. 'cairn tls' makes
# the files, which are read again when they change.
#tls:
#  certificate: /etc/cairn/tls/a1.pem
#  key: /etc/cairn/tls/a1.key
#  authorities: /etc/cairn/tls/authorities.pem

# Hadoop properties, as texts, and the directory of core-site.xml and hdfs-site.xml.
#hadoop: {}
#hadoopConfDir: /etc/hadoop/conf

# Who this process is for an HDFS with Kerberos; left out, the ticket cache says it.
#kerberosPrincipal: cairn/_HOST@EXAMPLE.COM
#kerberosKeytab: /etc/cairn/cairn.keytab

# Where figures are served for Prometheus. If it is on another machine, name an address that it reaches,
# as "0.0.0.0:7501" (with tls and tokens). An address that is named here must be free; without it any
# free port will do.
#metrics:
#  bind: "127.0.0.1:7501"

# plain or json: the lines on standard error.
#log:
#  format: plain

# Who may do what: docs/security.md. Without it nobody is asked who they are, and the process listens
# on loopback only. 'cairn token' makes the files, which are read again when they change.
#security:
#  tokens: /etc/cairn/agent.tokens
#  agentSecret: /etc/cairn/agent.secret
#  openMetrics: false
# true: beyond loopback without tls or the above, where everybody on that network may do everything.
#  allowInsecure: false
