# How Prometheus asks Cairn: a whole configuration, or two jobs for yours. Other names of the jobs
# need other rules. The token is any viewer's:
#
#   cairn token create prometheus --role viewer --file tokens
#
# Its file goes to the coordinators and to the agents (security.tokens), else these answer 401.
# "cairn cluster new" makes such a token, client/metrics.token, and gives its agents a token file of
# their own, agent.tokens.
# Without TLS and tokens leave out scheme, authorization and tls_config.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [cairn-rules.yaml]

scrape_configs:
  - job_name: cairn-coordinators
    # Figures of a job have a label "job" of their own. Without this line Prometheus replaces it, and
    # mixes all jobs.
    honor_labels: true
    scheme: https
    authorization: {credentials_file: /etc/prometheus/cairn.token}
    tls_config: {ca_file: /etc/prometheus/cairn-authorities.pem}
    static_configs:
      - targets: ["c1.example:7301", "c2.example:7301", "c3.example:7301"]
        labels: {cluster: main}

  - job_name: cairn-agents
    honor_labels: true
    scheme: https
    authorization: {credentials_file: /etc/prometheus/cairn.token}
    tls_config: {ca_file: /etc/prometheus/cairn-authorities.pem}
    static_configs:
      - targets: ["a1.example:7501", "a2.example:7501"] # each agent's metrics.bind
        labels: {cluster: main}
