# A scrape configuration for Cairn. Use it as it is, or copy its two jobs into yours. If you rename
# the jobs, adapt the rules. Any token with the viewer role works:
#
#   cairn token create prometheus --role viewer --file tokens
#
# Give the token file to the coordinators and the agents (security.tokens), or they respond with
# 401.
# "cairn cluster new" makes such a token, client/metrics.token, and gives its agents a token file of
# their own, agent.tokens.
# Without TLS and tokens leave out scheme, authorization and tls_config.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [cairn-rules.yaml]

scrape_configs:
  - job_name: cairn-coordinators
    # The metrics of a Cairn job have their own label "job". Without this line, Prometheus would
    # overwrite that label and mix up all jobs.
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
