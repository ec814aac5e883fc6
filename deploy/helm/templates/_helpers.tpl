{{/*
"helm upgrade --reuse-values" gives the templates the defaults of the chart that was installed
before. So each value that is newer than release 0.4.0 may be missing, and must then have the effect
of its default.
*/}}

{{/* The beginning of all names. A pod's name is the id of its process, which has 32 characters. */}}
{{- define "cairn.prefix" -}}
{{- $prefix := kindIs "string" .Values.namePrefix | ternary .Values.namePrefix (printf "%s-" .Release.Name) -}}
{{- if gt (len $prefix) 19 -}}
{{- fail (printf "names would begin with %q, which has more than 19 characters; set a shorter namePrefix" $prefix) -}}
{{- end -}}
{{- if not (regexMatch "^([a-z][a-z0-9-]*)?$" $prefix) -}}
{{- fail (printf "names would begin with %q, but that of a Service must begin with a letter and have no dot; choose another release name, or set namePrefix" $prefix) -}}
{{- end -}}
{{- if gt (len .Release.Name) 51 -}}
{{- fail "the release name is too long for the pods' labels; choose one of at most 51 characters" -}}
{{- end -}}
{{- if eq (toString .Values.enabled) "false" -}}
{{- fail "enabled=false has an effect only as the condition of a dependency; add \"condition: cairn.enabled\" to the parent's Chart.yaml" -}}
{{- end -}}
{{- $prefix -}}
{{- end -}}

{{/*
The labels of an object. The argument is a list of the root, a component, and optionally a map of
more labels.
*/}}
{{- define "cairn.labels" -}}
{{- $root := first . -}}
{{- $component := index . 1 -}}
{{- $more := merge dict (slice . 2 | first | default dict) ($root.Values.commonLabels | default dict) -}}
{{- range list "app" "app.kubernetes.io/name" "app.kubernetes.io/instance" "app.kubernetes.io/component" -}}
{{- if hasKey $more . -}}
{{- fail (printf "the chart sets the label %s itself; choose another label" .) -}}
{{- end -}}
{{- end -}}
app: {{ $root.Release.Name }}-{{ $component }}
app.kubernetes.io/name: cairn
app.kubernetes.io/instance: {{ toYaml $root.Release.Name }}
app.kubernetes.io/component: {{ $component }}
{{- with $more }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/*
A map of defaults, in which the user's keys replace whole keys, and null removes one. The argument
is a list of the defaults as YAML text and the user's map.
*/}}
{{- define "cairn.override" -}}
{{- $all := first . | fromYaml -}}
{{- range $key, $value := last . -}}
{{- if kindIs "invalid" $value }}{{ $_ := unset $all $key }}{{ else }}{{ $_ := set $all $key $value }}{{ end -}}
{{- end -}}
{{ toYaml $all }}
{{- end -}}

{{- define "cairn.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end -}}

{{- define "cairn.store" -}}
{{ required "set store, such as --set store=s3a://bucket/cairn, or try -f deploy/helm/one-node.yaml" .Values.store }}
{{- end -}}

{{- define "cairn.authoritySecret" -}}
{{ .Values.authority.existingSecret | default (printf "%sauthority" (include "cairn.prefix" .)) }}
{{- end -}}

{{- define "cairn.trustConfigMap" -}}
{{ .Values.authority.existingConfigMap | default (printf "%strust" (include "cairn.prefix" .)) }}
{{- end -}}

{{- define "cairn.tokenSecret" -}}
{{ .Values.tokens.existingSecret | default (printf "%stokens" (include "cairn.prefix" .)) }}
{{- end -}}

{{/* All names of a Service, as a YAML list. The argument is a list of the root and its short name. */}}
{{- define "cairn.domains" -}}
{{- $root := first . -}}
{{- $inNamespace := printf "%s.%s" (last .) $root.Release.Namespace -}}
{{ list (last .) $inNamespace (printf "%s.svc" $inNamespace) (printf "%s.svc.%s" $inNamespace $root.Values.clusterDomain) | toYaml }}
{{- end -}}

{{/* The coordinators' addresses, as a YAML list. The argument is a list of the root and a port. */}}
{{- define "cairn.coordinators" -}}
{{- $root := first . -}}
{{- $port := last . -}}
{{- $name := printf "%scoordinator" (include "cairn.prefix" $root) -}}
{{- range until (int $root.Values.coordinator.replicas) }}
- {{ printf "%s-%d.%s:%d" $name . $name $port }}
{{- end }}
{{- end -}}

{{/* What all pods have in common. By default they satisfy the Pod Security Standard "restricted". */}}
{{- define "cairn.pod" -}}
{{- $defaults := "{runAsNonRoot: true, fsGroupChangePolicy: OnRootMismatch, seccompProfile: {type: RuntimeDefault}}" -}}
{{- $own := .Values.podSecurityContext -}}
{{- if not (hasKey .Values "podSecurityContext") }}{{ $own = dict "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001 }}{{ end -}}
enableServiceLinks: false
securityContext: {{- include "cairn.override" (list $defaults $own) | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
{{- range . }}
  - name: {{ . }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "cairn.restricted" -}}
{{- $defaults := "{allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}" -}}
securityContext: {{- include "cairn.override" (list $defaults .Values.containerSecurityContext) | nindent 2 }}
terminationMessagePolicy: FallbackToLogsOnError
{{- end -}}

{{/* What all containers of Cairn's image have in common. */}}
{{- define "cairn.container" -}}
{{ include "cairn.containerOf" (list . (include "cairn.image" .)) }}
{{- end -}}

{{/* The same for any image that contains Cairn. The argument is a list of the root and the image. */}}
{{- define "cairn.containerOf" -}}
name: cairn
image: {{ last . }}
imagePullPolicy: {{ (first .).Values.image.pullPolicy }}
{{ include "cairn.restricted" (first .) }}
{{- end -}}

{{- define "cairn.storeEnvironment" -}}
{{- with .Values.storeSecret -}}
envFrom: [{secretRef: {name: {{ . }}}}]
{{- end -}}
{{- end -}}

{{- define "cairn.mounts" -}}
- {name: trust, mountPath: /trust, readOnly: true}
- {name: tmp, mountPath: /tmp}
{{- if .Values.sharedVolume.enabled }}
- {name: shared, mountPath: /shared}
{{- end }}
{{- end -}}

{{- define "cairn.volumes" -}}
- {name: trust, configMap: {name: {{ include "cairn.trustConfigMap" . }}}}
- {name: tmp, emptyDir: {}}
{{- if .Values.sharedVolume.enabled }}
- {name: shared, persistentVolumeClaim: {claimName: {{ include "cairn.prefix" . }}shared}}
{{- end }}
{{- end -}}

{{/*
The probes. The argument is a list of the component's values and the name of the port.

The cluster works around a process that hangs within seconds, so nothing is gained by killing it
early. A process that is only short of processor time would lose most by a restart. The liveness
probe therefore waits long for each answer, and kills only after ten minutes without any.
*/}}
{{- define "cairn.probes" -}}
{{- $own := (first .).probes | default dict -}}
{{- $port := last . -}}
{{- range list
  (list "startup" "/live" "{periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 300}")
  (list "liveness" "/live" "{periodSeconds: 30, timeoutSeconds: 25, failureThreshold: 20}")
  (list "readiness" "/ready" "{periodSeconds: 3, timeoutSeconds: 5, failureThreshold: 3}") }}
{{- $changes := get $own (first .) | default dict }}
{{- if ne (toString $changes.enabled) "false" }}
{{ first . }}Probe:
  httpGet: {scheme: HTTPS, path: {{ index . 1 }}, port: {{ $port }}}
  {{- include "cairn.override" (list (last .) (omit $changes "enabled")) | nindent 2 }}
{{- end }}
{{- end }}
{{- end -}}

{{/* How pods are spread. The argument is a list of their values and their label "app". */}}
{{- define "cairn.spread" -}}
{{- $app := last . -}}
{{- $selector := dict "matchLabels" (dict "app" $app) -}}
topologySpreadConstraints:
{{- range (first .).topologySpreadConstraints }}
  - {{ merge (deepCopy .) (hasKey . "labelSelector" | ternary dict (dict "labelSelector" $selector)) | toJson }}
{{- else }}
{{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
  - topologyKey: {{ . }}
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector: {matchLabels: {app: {{ $app }}}}
{{- end }}
{{- end }}
{{- end -}}

{{/* Where pods may run. The argument is a list of the root and their values. */}}
{{- define "cairn.placement" -}}
{{- $own := last . -}}
{{- $affinity := $own.affinity | default dict | deepCopy -}}
{{- if $own.onePerNode }}
{{- $key := "requiredDuringSchedulingIgnoredDuringExecution" }}
{{- $apart := $affinity.podAntiAffinity | default dict }}
{{- $selector := dict "matchLabels" (dict "app" (printf "%s-coordinator" (first .).Release.Name)) }}
{{- $term := dict "labelSelector" $selector "topologyKey" "kubernetes.io/hostname" }}
{{- $_ := set $affinity "podAntiAffinity" (set $apart $key (append (get $apart $key | default list) $term)) }}
{{- end }}
{{- with $affinity }}
affinity: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $own.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with $own.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- with $own.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- end -}}

{{/* The metadata of the pods that run the cairn command. */}}
{{- define "cairn.commandMetadata" -}}
labels: {{- include "cairn.labels" (list . "command" .Values.commands.podLabels) | nindent 2 }}
{{- with .Values.commands.podAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* The claim for a process's data. The argument is the component's values. */}}
{{- define "cairn.claim" -}}
volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: {{ .storage }}}}
      {{- with .storageClass }}
      storageClassName: {{ . }}
      {{- end }}
{{- end -}}

{{/*
The volume with which the cairn command finds the cluster. The argument is a list of the root and
the key of a token.
*/}}
{{- define "cairn.clientVolume" -}}
{{- $root := first . -}}
- name: client
  projected:
    defaultMode: 0440
    sources:
      - configMap: {name: {{ include "cairn.prefix" $root }}client}
      - secret: {name: {{ include "cairn.tokenSecret" $root }}, items: [{key: {{ last . }}, path: token}]}
{{- end -}}
