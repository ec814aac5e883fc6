{{- $prefix := include "cairn.prefix" . }}
{{- range $own := include "cairn.pools" . | fromYamlArray }}
{{- with $ }}
{{- $name := $own.name }}
{{- $labels := include "cairn.agentLabels" (list . $own dict) }}
{{- $config := include "cairn.agentConfig" (list . $own) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
data:
  agent.yaml: | {{- $config | nindent 4 }}
{{- if not $own.serviceAccount }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
  {{- with $own.serviceAccountAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
{{- /* All pools share this Service, so their certificates name the same domain. */}}
{{- if not $own.pool }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # An agent that is stopping still exchanges records.
  selector: {{ include "cairn.allAgents" . }}
  ports:
    - {name: data, port: 7401}
    - {name: metrics, port: 7501}
{{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow # An agent that cannot register must not block a node.
  selector: {matchLabels: {app: {{ $own.app }}}}
{{- /*
If the field "replicas" disappears from a manifest, Kubernetes falls back to one pod. So once the
chart has set the field, it goes on setting it, and the annotation records from which value. The
present number of agents stays, whoever has chosen it, until the user gives another number.
*/}}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $before := dig "metadata" "annotations" "cairn/replicas" "" $live }}
{{- $wanted := $own.autoscaled | ternary "autoscaled" (toString (int $own.replicas)) }}
{{- $stays := and $before (or $own.autoscaled (eq $before $wanted)) }}
{{- $sets := or $before (not $own.autoscaled) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
  {{- if $sets }}
  annotations: {cairn/replicas: {{ quote $wanted }}}
  {{- end }}
spec:
  serviceName: {{ $prefix }}agent
  {{- if $sets }}
  replicas: {{ if $stays }}{{ int $live.spec.replicas }}{{ else }}{{ int $own.replicas }}{{ end }}
  {{- end }}
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  minReadySeconds: {{ int .Values.minReadySeconds }}
  selector: {matchLabels: {app: {{ $own.app }}}}
  template:
    metadata:
      labels: {{- include "cairn.agentLabels" (list . $own $own.podLabels) | nindent 8 }}
      annotations: {{- merge (dict "checksum/config" (sha256sum $config)) $own.podAnnotations | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ $own.serviceAccount | default $name | toYaml }}
      automountServiceAccountToken: false # Jobs run here.
      terminationGracePeriodSeconds: {{ int $own.stopTimeoutSeconds }}
      {{- include "cairn.pod" . | nindent 6 }}
      {{- include "cairn.spread" (list $own $own.app) | nindent 6 }}
      {{- with include "cairn.placement" (list . $own) }}{{ trim . | nindent 6 }}{{ end }}
      {{- with $own.initContainers }}
      initContainers: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - args: [agent, --config, /etc/cairn/agent.yaml]
          {{- include "cairn.containerOf" (list . $own.image) | nindent 10 }}
          {{- with prepend ($own.secrets | default list) .Values.storeSecret | compact }}
          envFrom: [{{ range $i, $secret := . }}{{ if $i }}, {{ end }}{secretRef: {name: {{ toYaml $secret }}}}{{ end }}]
          {{- end }}
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - name: ZONE
              valueFrom:
                fieldRef:
                  fieldPath: {{ eq $own.zoneFrom "node" | ternary "spec.nodeName" "metadata.labels['topology.kubernetes.io/zone']" }}
            - {name: CAIRN_JAVA_OPTS, value: {{ quote $own.javaOptions }}}
            {{- with $own.env }}{{ toYaml . | nindent 12 }}{{ end }}
          resources: {{ toJson $own.resources }}
          ports:
            - {name: data, containerPort: 7401}
            - {name: metrics, containerPort: 7501}
          {{- include "cairn.probes" (list $own "metrics") | trim | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/cairn}
            - {name: config, mountPath: /etc/cairn, readOnly: true}
            - {name: identity, mountPath: /identity}
            - {name: join, mountPath: /join, readOnly: true}
            {{- include "cairn.mounts" . | nindent 12 }}
            {{- with $own.volumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        {{- with $own.sidecars }}{{ toYaml . | nindent 8 }}{{ end }}
      volumes:
        - {name: config, configMap: {name: {{ $name }}}}
        # The pod's own key stays in its memory.
        - {name: identity, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
        # Only these coordinators accept this token, only for this pod, and only while it exists.
        - name: join
          projected:
            sources:
              - serviceAccountToken:
                  path: token
                  audience: {{ $prefix }}coordinator.{{ .Release.Namespace }}
                  expirationSeconds: 600
        {{- include "cairn.volumes" . | nindent 8 }}
        {{- with $own.volumes }}{{ toYaml . | nindent 8 }}{{ end }}
  {{- include "cairn.claim" $own | nindent 2 }}
{{- end }}
{{- end }}
