{{- $prefix := include "cairn.prefix" . }}
{{- $name := printf "%scoordinator" $prefix }}
{{- $own := .Values.coordinator }}
{{- $labels := include "cairn.labels" (list . "coordinator") }}
{{- $config := include "cairn.coordinatorConfig" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
data:
  coordinator.yaml: | {{- $config | nindent 4 }}
---
# The configuration of the cairn command in pods.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $prefix }}client
  labels: {{- $labels | nindent 4 }}
data:
  client.yaml: |
    coordinators: {{- include "cairn.coordinators" (list . 7301) | trim | nindent 6 }}
    authorities: /trust/ca.crt
    tokenFile: /client/token
    requestTimeoutSeconds: 15
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
  {{- with $own.serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
{{- if ne (toString (.Values.rbac).create) "false" }}
---
# The coordinators ask Kubernetes which pod an agent's token belongs to.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: cairn:{{ .Release.Namespace }}:{{ $name }}
  labels: {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:auth-delegator"}
subjects: [{kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }}}]
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # They must find each other before any is ready.
  selector: {app: {{ .Release.Name }}-coordinator}
  ports:
    - {name: raft, port: 7101}
    - {name: session, port: 7201}
    - {name: admin, port: 7301}
---
# The dashboard and the API, on any coordinator that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $prefix }}admin
  labels: {{- $labels | nindent 4 }}
spec:
  selector: {app: {{ .Release.Name }}-coordinator}
  ports: [{name: admin, port: 7301, appProtocol: https}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: {{ .Release.Name }}-coordinator}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ int $own.replicas }}
  # All pods start at once, because founding a cluster needs all members. An update still replaces
  # them one by one, and waits until each is ready.
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  minReadySeconds: {{ int .Values.minReadySeconds }}
  selector: {matchLabels: {app: {{ .Release.Name }}-coordinator}}
  template:
    metadata:
      labels: {{- include "cairn.labels" (list . "coordinator" $own.podLabels) | nindent 8 }}
      annotations: {{- merge (dict "checksum/config" (sha256sum $config)) $own.podAnnotations | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ $name }}
      {{- include "cairn.pod" . | nindent 6 }}
      {{- include "cairn.spread" (list $own (printf "%s-coordinator" .Release.Name)) | nindent 6 }}
      {{- with include "cairn.placement" (list . $own) }}{{ trim . | nindent 6 }}{{ end }}
      {{- with $own.initContainers }}
      initContainers: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - args: [coordinator, --config, /etc/cairn/coordinator.yaml]
          {{- include "cairn.container" . | nindent 10 }}
          {{- with include "cairn.storeEnvironment" . }}
          {{ . }}
          {{- end }}
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: CAIRN_CONFIG, value: /client/client.yaml}
            - {name: CAIRN_JAVA_OPTS, value: {{ quote $own.javaOptions }}}
            {{- with $own.env }}{{ toYaml . | nindent 12 }}{{ end }}
          resources: {{ toJson $own.resources }}
          ports:
            - {name: raft, containerPort: 7101}
            - {name: session, containerPort: 7201}
            - {name: admin, containerPort: 7301}
          {{- include "cairn.probes" (list $own "admin") | trim | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/cairn}
            - {name: config, mountPath: /etc/cairn, readOnly: true}
            - {name: identity, mountPath: /identity}
            - {name: authority, mountPath: /authority, readOnly: true}
            - {name: tokens, mountPath: /tokens, readOnly: true}
            - {name: client, mountPath: /client, readOnly: true}
            {{- include "cairn.mounts" . | nindent 12 }}
            {{- with $own.volumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        {{- with $own.sidecars }}{{ toYaml . | nindent 8 }}{{ end }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        # The pod's own key stays in its memory.
        - {name: identity, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
        - {name: authority, secret: {secretName: {{ include "cairn.authoritySecret" . }}, defaultMode: 0440}}
        - name: tokens
          secret:
            secretName: {{ include "cairn.tokenSecret" . }}
            defaultMode: 0440
            items: [{key: tokens, path: tokens}]
        # Whoever can run a command in this pod has the authority's key, and so is an admin anyway.
        - name: client
          projected:
            defaultMode: 0440
            sources:
              - configMap: {name: {{ $prefix }}client}
              - secret: {name: {{ include "cairn.tokenSecret" . }}, items: [{key: admin, path: token}]}
        {{- include "cairn.volumes" . | nindent 8 }}
        {{- with $own.volumes }}{{ toYaml . | nindent 8 }}{{ end }}
  {{- include "cairn.claim" $own | nindent 2 }}
