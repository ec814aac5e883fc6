{{/* The beginning of all names. A pod's name is the id of its process, which has 32 characters. */}}
{{- define "cairn.prefix" -}}
{{- $prefix := kindIs "string" .Values.namePrefix | ternary .Values.namePrefix (printf "%s-" .Release.Name) -}}
{{- if gt (len $prefix) 19 -}}
{{- fail (printf "names would begin with %q, which has more than 19 characters; set a shorter namePrefix" $prefix) -}}
{{- end -}}
{{- $prefix -}}
{{- end -}}

{{/* The labels of an object. The argument is a list of the root and a component. */}}
{{- define "cairn.labels" -}}
{{- $root := first . -}}
app: {{ $root.Release.Name }}-{{ last . }}
app.kubernetes.io/name: cairn
app.kubernetes.io/instance: {{ $root.Release.Name }}
app.kubernetes.io/component: {{ last . }}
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

{{/* What all pods have in common. They satisfy the Pod Security Standard "restricted". */}}
{{- define "cairn.pod" -}}
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
{{- range . }}
  - name: {{ . }}
{{- end }}
{{- end }}
{{- end -}}

{{- define "cairn.restricted" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
terminationMessagePolicy: FallbackToLogsOnError
{{- end -}}

{{/* What all containers of Cairn's image have in common. */}}
{{- define "cairn.container" -}}
name: cairn
image: {{ include "cairn.image" . }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{ include "cairn.restricted" . }}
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

{{/* The probes. The argument is the name of the port. Only a process that does not answer is killed. */}}
{{- define "cairn.probes" -}}
startupProbe:
  httpGet: {scheme: HTTPS, path: /live, port: {{ . }}}
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: 300
livenessProbe:
  httpGet: {scheme: HTTPS, path: /live, port: {{ . }}}
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: {scheme: HTTPS, path: /ready, port: {{ . }}}
  periodSeconds: 3
  timeoutSeconds: 5
  failureThreshold: 3
{{- end -}}

{{/* Where a component's pods may run. The argument is a list of the root and the component. */}}
{{- define "cairn.placement" -}}
{{- $root := first . -}}
{{- $component := last . -}}
{{- $own := get $root.Values $component -}}
topologySpreadConstraints:
{{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
  - topologyKey: {{ . }}
    maxSkew: 1
    whenUnsatisfiable: ScheduleAnyway
    labelSelector: {matchLabels: {app: {{ $root.Release.Name }}-{{ $component }}}}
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

{{/* The volumes with which the cairn command finds the cluster and acts as an operator. */}}
{{- define "cairn.operatorVolume" -}}
- name: client
  projected:
    defaultMode: 0440
    sources:
      - configMap: {name: {{ include "cairn.prefix" . }}client}
      - secret: {name: {{ include "cairn.tokenSecret" . }}, items: [{key: operator, path: token}]}
{{- end -}}
