# .ci/manifests renders this file from deploy/helm. See kustomization.yaml.
---
# Outgoing traffic is not limited, because the store and the servers of jobs can be anywhere.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: coordinator
  labels:
    app: cairn-coordinator
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: coordinator
spec:
  podSelector: {matchLabels: {app: cairn-coordinator}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7101}, {port: 7201}, {port: 7301}]
      from: [{podSelector: {matchLabels: {app: cairn-coordinator}}}]
    - ports: [{port: 7201}, {port: 7301}]
      from: [{podSelector: {matchLabels: {app: cairn-agent}}}]
    - ports: [{port: 7301}]
      from:
        - {podSelector: {matchLabels: {app: cairn-command}}}
        - namespaceSelector: {}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: agent
  labels:
    app: cairn-agent
    app.kubernetes.io/name: cairn
    app.kubernetes.io/instance: cairn
    app.kubernetes.io/component: agent
spec:
  podSelector: {matchLabels: {app: cairn-agent}}
  policyTypes: [Ingress]
  ingress:
    # The leader connects to this port to find out whether an agent has died.
    - ports: [{port: 7401}]
      from: [{podSelector: {matchLabels: {app: cairn-agent}}}, {podSelector: {matchLabels: {app: cairn-coordinator}}}]
    - ports: [{port: 7501}, {port: 9249, endPort: 9348}]
      from:
        - namespaceSelector: {}
