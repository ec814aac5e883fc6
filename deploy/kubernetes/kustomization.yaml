# Cairn on Kubernetes without Helm: three coordinators, which need three nodes, and two agents. The
# manifests are rendered from the Helm chart, and hold no Secret. Before "kubectl apply -k .":
#
# 1. Name your image here. Replace s3a://BUCKET/cairn in agents.yaml and coordinators.yaml.
# 2. Make the authority and the tokens. The pods make their own keys.
#
#   cairn tls init ca && cairn token create admin --role admin --file tokens >admin.token
#   kubectl create namespace cairn
#   kubectl -n cairn create secret tls authority --cert ca/authorities.pem --key ca/authority.key
#   kubectl -n cairn create configmap trust --from-file=ca.crt=ca/authorities.pem
#   kubectl -n cairn create secret generic tokens --from-file=tokens --from-file=admin=admin.token
#   kubectl -n cairn create secret generic store --from-literal=AWS_ACCESS_KEY_ID=... \
#     --from-literal=AWS_SECRET_ACCESS_KEY=...
#
# The namespace is also in the configuration and in the agents' tokens, so render the chart to get
# another one. After a change of the configuration, run "kubectl -n cairn rollout restart sts".
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: cairn
resources: [coordinators.yaml, agents.yaml, network-policies.yaml]
images: [{name: cairn, newName: registry.example/cairn, newTag: 0.8.0-SNAPSHOT}]
