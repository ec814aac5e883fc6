{{- if .Values.monitoring.enabled }}
{{- $prefix := include "cairn.prefix" . }}
{{- $cluster := printf "%s/%s" .Release.Namespace .Release.Name }}
{{- range $component, $port := dict "coordinator" "admin" "agent" "metrics" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $prefix }}{{ $component }}
  labels: {{- include "cairn.monitoringLabels" (list $ $component) | nindent 4 }}
spec:
  {{- if eq $component "agent" }}
  selector: {matchLabels: {{ include "cairn.allAgents" $ }}}
  {{- else }}
  selector: {matchLabels: {app: {{ $.Release.Name }}-{{ $component }}}}
  {{- end }}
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
        - {targetLabel: cluster, replacement: {{ $cluster }}}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- /*
The rules of cairn-rules.yaml are adapted in three ways. Each is limited to this release, so that
several releases can share a Prometheus. Each alert gets the label "namespace". And the advice names
commands that work with pods.
*/}}
{{- $kubectl := printf "kubectl -n %s" .Release.Namespace }}
{{- $logs := printf "%s logs {{ $labels.instance }}" $kubectl }}
{{- $pods := printf "%s describe pods -l app=%s-coordinator" $kubectl .Release.Name }}
{{- $renewal := printf "it should have renewed itself, and %s says why it has not; docs/kubernetes.md#identity" $logs }}
{{- $backup := printf "%s logs -l app=%s-command --tail=20; docs/operations.md#back-up" $kubectl .Release.Name }}
{{- $advice := dict
  "CairnCoordinatorsSilent" (printf "%s; docs/troubleshooting.md#exit-codes" $pods)
  "CairnNotWatched" (printf "%s; if they run, look for their PodMonitor at /targets" $pods)
  "CairnNoLeader" (printf "%s; docs/kubernetes.md#the-majority-is-lost" $pods)
  "CairnProcessSilent" (printf "%s describe pod {{ $labels.instance }}; if it runs, /targets says why" $kubectl)
  "CairnAgentCutOff" (printf "%s says why: the network, the DNS or its certificate" $logs)
  "CairnCertificateEnds" $renewal
  "CairnCertificateEndsNow" $renewal
  "CairnAuthorityEnds" "replace the authority: docs/kubernetes.md#replace-the-authority"
  "CairnClocksDiffer" "let NTP keep the clock of its node: times in lists and logs are wrong while it leads"
  "CairnHeapFull" "raise the memory under resources in the chart's values; docs/configuration.md#memory"
  "CairnBackupTooOld" $backup
  "CairnBackupMissing" $backup
  "CairnBackupFailed" $backup }}
{{- $rules := .Files.Get "cairn-rules.yaml" | fromYaml }}
{{- range $group := $rules.groups }}
{{- $kept := list }}
{{- range $rule := $group.rules }}
{{- $alert := $rule.alert | default "" }}
{{- $_ := set $rule "expr" (printf "(%s)\nand on (cluster) label_replace(vector(1), \"cluster\", %q, \"\", \"\")" (trim $rule.expr) $cluster) }}
{{- if $alert }}
{{- $next := $rule.annotations.next }}
{{- if hasPrefix "cairn " $next }}{{ $next = printf "%s exec statefulset/%scoordinator -- %s" $kubectl $prefix $next }}{{ end }}
{{- $_ := set $rule.annotations "next" (get $advice $alert | default $next) }}
{{- $_ := set $rule.labels "namespace" $.Release.Namespace }}
{{- end }}
{{- /* The chart knows which cluster must exist, so it need not infer that from the past. */}}
{{- if eq $alert "CairnNotWatched" }}
{{- $_ := set $rule "expr" (printf "absent(up{job=\"cairn-coordinators\", cluster=%q})" $cluster) }}
{{- $_ := set $rule.annotations "summary" (printf "Cairn %s: Prometheus finds no coordinator, so no other alert can fire" $cluster) }}
{{- end }}
{{- if ne $alert "CairnClusterVanished" }}{{ $kept = append $kept $rule }}{{ end }}
{{- end }}
{{- $_ := set $group "rules" $kept }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $prefix }}rules
  labels: {{- include "cairn.monitoringLabels" (list . "coordinator") | nindent 4 }}
spec: {{- toYaml $rules | nindent 2 }}
{{- end }}

{{- /* Nothing selects these objects but Prometheus, so the user may replace any of their labels. */}}
{{- define "cairn.monitoringLabels" -}}
{{ include "cairn.override" (list (include "cairn.labels" .) (first .).Values.monitoring.labels) }}
{{- end }}
