{{- if .Values.monitoring.enabled }}
{{- $prefix := include "cairn.prefix" . }}
{{- range $component, $port := dict "coordinator" "admin" "agent" "metrics" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $prefix }}{{ $component }}
  labels:
    {{- include "cairn.labels" (list $ $component) | nindent 4 }}
    {{- with $.Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector: {matchLabels: {app: {{ $.Release.Name }}-{{ $component }}}}
  podMetricsEndpoints:
    - port: {{ $port }}
      scheme: https
      # The metrics of a Cairn job have their own label "job", which must not be overwritten.
      honorLabels: true
      tlsConfig:
        ca: {configMap: {name: {{ include "cairn.trustConfigMap" $ }}, key: ca.crt}}
        # Prometheus connects to a pod's address, and all pods of a kind have this name.
        serverName: {{ $prefix }}{{ $component }}
      {{- if eq $component "coordinator" }}
      authorization:
        credentials: {name: {{ include "cairn.tokenSecret" $ }}, key: prometheus}
      {{- end }}
      # The rules expect these labels.
      relabelings:
        - {targetLabel: job, replacement: cairn-{{ $component }}s}
        - {targetLabel: cluster, replacement: {{ $.Release.Namespace }}/{{ $.Release.Name }}}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $prefix }}rules
  labels:
    {{- include "cairn.labels" (list . "coordinator") | nindent 4 }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec: {{- .Files.Get "cairn-rules.yaml" | fromYaml | toYaml | nindent 2 }}
{{- end }}
