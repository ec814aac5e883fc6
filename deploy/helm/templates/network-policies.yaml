{{- if .Values.networkPolicy.enabled }}
{{- $prefix := include "cairn.prefix" . }}
{{- $coordinators := printf "{podSelector: {matchLabels: {app: %s-coordinator}}}" .Release.Name }}
{{- $reporters := hasKey .Values.networkPolicy "reporterPorts" | ternary .Values.networkPolicy.reporterPorts "9249-9348" | toString }}
{{- $from := splitList "-" $reporters | first | atoi }}
{{- $to := splitList "-" $reporters | last | atoi }}
{{- if or (gt $from $to) (gt $to 65535) (and (le $from 7401) (ge $to 7401)) }}
{{- fail (printf "networkPolicy.reporterPorts is %s; give a port or a rising range up to 65535, without the agents' internal port 7401" $reporters) }}
{{- end }}
{{- $agents := printf "{podSelector: {matchLabels: %s}}" (include "cairn.allAgents" .) -}}
# Outgoing traffic is not limited, because the store and the servers of jobs can be anywhere.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $prefix }}coordinator
  labels: {{- include "cairn.labels" (list . "coordinator") | nindent 4 }}
spec:
  podSelector: {matchLabels: {app: {{ .Release.Name }}-coordinator}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7101}, {port: 7201}, {port: 7301}]
      from: [{{ $coordinators }}]
    - ports: [{port: 7201}, {port: 7301}]
      from: [{{ $agents }}]
    - ports: [{port: 7301}]
      from:
        - {podSelector: {matchLabels: {app: {{ .Release.Name }}-command}}}
        {{- with .Values.networkPolicy.clients }}{{ toYaml . | nindent 8 }}{{ end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $prefix }}agent
  labels: {{- include "cairn.labels" (list . "agent") | nindent 4 }}
spec:
  podSelector: {matchLabels: {{ include "cairn.allAgents" . }}}
  policyTypes: [Ingress]
  ingress:
    # The leader connects to this port to find out whether an agent has died.
    - ports: [{port: 7401}]
      from: [{{ $agents }}, {{ $coordinators }}]
    {{- with .Values.networkPolicy.clients }}
    - ports: [{port: 7501}{{ if $reporters }}, {port: {{ $from }}, endPort: {{ $to }}}{{ end }}]
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
{{- end }}
