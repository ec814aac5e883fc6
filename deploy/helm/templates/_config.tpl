{{/* The keys that the configuration files of both processes have. POD is the pod's name. */}}
{{- define "cairn.commonConfig" -}}
id: ${POD}
dataDir: /var/lib/cairn/data
blobStore: {{ include "cairn.store" . | quote }}
{{- with .Values.hadoop }}
hadoop: {{ toJson . }}
{{- end }}
tls: {certificate: /identity/tls.crt, key: /identity/tls.key, authorities: /trust/ca.crt}
log: {format: json}
{{- end -}}

{{/* The path of the Ingress without its final slash. The coordinators serve it themselves. */}}
{{- define "cairn.pathPrefix" -}}
{{- if (.Values.ingress).enabled }}{{ .Values.ingress.path | default "" | trimSuffix "/" }}{{ end -}}
{{- end -}}

{{- define "cairn.coordinatorDefaults" -}}
{{- $prefix := include "cairn.prefix" . -}}
{{- $name := printf "%scoordinator" $prefix -}}
{{ include "cairn.commonConfig" . }}
# This can stay, because a cluster is founded only if all members report an empty log.
bootstrap: true
members:
{{- range until (int .Values.coordinator.replicas) }}
{{- $host := printf "%s-%d.%s" $name . $name }}
  - {id: {{ $name }}-{{ . }}, raft: "{{ $host }}:7101", session: "{{ $host }}:7201", admin: "{{ $host }}:7301"}
{{- end }}
bind: {raft: "0.0.0.0:7101", session: "0.0.0.0:7201", admin: "0.0.0.0:7301"}
{{- with include "cairn.pathPrefix" . }}
pathPrefix: {{ quote . }}
{{- end }}
security: {tokens: /tokens/tokens}
certificates:
  authorityCertificate: /authority/tls.crt
  authorityKey: /authority/tls.key
  hosts:
    - localhost
    - 127.0.0.1
    {{- range include "cairn.domains" (list . $name) | fromYamlArray }}
    - {{ . }}
    - ${POD}.{{ . }}
    {{- end }}
    {{- range concat (include "cairn.domains" (list . (printf "%sadmin" $prefix)) | fromYamlArray) .Values.authority.hosts }}
    - {{ quote . }}
    {{- end }}
    {{- if (.Values.ingress).enabled }}
    - {{ quote .Values.ingress.host }}
    {{- end }}
  agents:
    namespace: {{ quote .Release.Namespace }}
    serviceAccount: {{ $prefix }}agent
    {{- /* With the pattern, a further pool does not change this file, and replaces no coordinator. */}}
    {{- with include "cairn.pools" . | fromYamlArray | rest }}
    {{- $accounts := list (printf "%spool-*" $prefix) }}
    {{- range . }}{{ $accounts = append $accounts .serviceAccount }}{{ end }}
    otherServiceAccounts: {{ compact $accounts | uniq | toJson }}
    {{- end }}
    audience: {{ $name }}.{{ .Release.Namespace }}
    domains: {{ include "cairn.domains" (list . (printf "%sagent" $prefix)) | fromYamlArray | toJson }}
{{- end -}}

{{- define "cairn.agentDefaults" -}}
{{ include "cairn.commonConfig" . }}
data: {bind: "0.0.0.0:7401", advertisedHost: "${POD}.{{ include "cairn.prefix" . }}agent"}
coordinators: {{ include "cairn.coordinators" (list . 7201) | fromYamlArray | toJson }}
zone: ${ZONE}
metrics: {bind: "0.0.0.0:7501"}
# The metrics need no token, because a job could read any token that is sent to its agent.
security: {openMetrics: true}
certificates:
  from: {{ include "cairn.coordinators" (list . 7301) | fromYamlArray | toJson }}
  tokenFile: /join/token
{{- end -}}

{{/* The coordinators' configuration file, with the user's keys. */}}
{{- define "cairn.coordinatorConfig" -}}
{{ mergeOverwrite (include "cairn.coordinatorDefaults" . | fromYaml) .Values.coordinator.config | toYaml }}
{{- end -}}

{{/* The same for the agents of a pool. The argument is a list of the root and the pool. */}}
{{- define "cairn.agentConfig" -}}
{{- $own := last . -}}
{{- $named := dict "slots" (int $own.slots) "stopTimeoutSeconds" (int $own.stopTimeoutSeconds) -}}
{{ mergeOverwrite (include "cairn.agentDefaults" (first .) | fromYaml) $named $own.config (pick $own "pool") | toYaml }}
{{- end -}}
