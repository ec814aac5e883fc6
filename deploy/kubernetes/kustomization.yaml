# Cairn on Kubernetes: three coordinators and two agents. Before "kubectl apply -k .":
#
# 1. Name your image here, and your store in config/*.yaml.
# 2. Make the keys; each secret holds the files that its pods find in /keys.
#
#   cairn tls init ca && cairn token create operator --role operator --file tokens >operator.token
#   cairn token secret agent.secret
#   for i in 0 1 2; do cairn tls issue ca coordinator coordinator-$i coordinator-$i.coordinator; done
#   for i in 0 1; do cairn tls issue ca agent agent-$i agent-$i.agent; done
#   kubectl create namespace cairn
#   kubectl -n cairn create secret generic coordinator-keys --from-file=ca/authorities.pem \
#     --from-file=tokens --from-file=operator.token --from-file=agent.secret \
#     $(printf -- '--from-file=%s ' ca/coordinator-*)
#   kubectl -n cairn create secret generic agent-keys --from-file=ca/authorities.pem \
#     --from-file=agent.secret $(printf -- '--from-file=%s ' ca/agent-*)
#   kubectl -n cairn create secret generic store --from-literal=AWS_ACCESS_KEY_ID=... \
#     --from-literal=AWS_SECRET_ACCESS_KEY=...
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: cairn
resources: [coordinators.yaml, agents.yaml]
images: [{name: cairn, newName: registry.example/cairn, newTag: 0.4.0}]
# The generated names contain a hash. So applying a changed file restarts the pods, one by one.
configMapGenerator:
  - {name: coordinator, files: [config/coordinator.yaml, config/client.yaml]}
  - {name: agent, files: [config/agent.yaml]}
