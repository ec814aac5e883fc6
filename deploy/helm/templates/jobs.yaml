{{- /*
After each install and upgrade, a hook runs "cairn job apply --prune" on the listed jobs. The hook
runs even for an empty list, because the last job may just have been taken off.
*/ -}}
{{- $prefix := include "cairn.prefix" . }}
{{- $labels := include "cairn.labels" (list . "command") }}
{{- $files := dict }}
{{- $images := list }}
{{- /* For each pool, this has the value that leaves it without agents, or an empty text if it has some. */}}
{{- $pools := dict }}
{{- range include "cairn.pools" . | fromYamlArray }}
{{- $pool := .pool | default (.config).pool | default "default" }}
{{- $live := lookup "apps/v1" "StatefulSet" $.Release.Namespace .name }}
{{- $scaled := and (eq (dig "metadata" "annotations" "cairn/replicas" "" $live) "0") (int (dig "spec" "replicas" 0 $live)) }}
{{- if or .autoscaled (int .replicas) $scaled }}
{{- $_ := set $pools $pool "" }}
{{- else if not (hasKey $pools $pool) }}
{{- $_ := set $pools $pool (empty .pool | ternary "agent.replicas" (printf "pools.%s.replicas" .pool)) }}
{{- end }}
{{- end }}
{{- range $name, $job := .Values.jobs }}
{{- if $job }}
{{- $pool := $job.pool | default "default" }}
{{- if and (eq $pool "default") (not (hasKey $pools $pool)) }}
{{- fail (printf "the job %s is in the default pool, which has no agents because of agent.config.pool; name another pool in jobs.%s.pool" $name $name) }}
{{- else if not (hasKey $pools $pool) }}
{{- fail (printf "the job %s names the pool %s, which has no agents; add it under pools" $name $pool) }}
{{- else if get $pools $pool }}
{{- fail (printf "the job %s is in the pool %s, which has no agents; raise %s, or name another pool in jobs.%s.pool" $name $pool (get $pools $pool) $name) }}
{{- end }}
{{- $file := merge (dict "name" $name) (omit (deepCopy $job) "image") }}
{{- if $job.jar }}{{ $_ := set $file "jar" (tpl $job.jar $) }}{{ end }}
{{- if $job.image }}
{{- $own := printf "/jars/%s/" $name }}
{{- $paths := list }}
{{- range $key := list "jar" "sql" }}
{{- /* The key sql may also hold the statements themselves, and both keys a URL. */}}
{{- if regexMatch "^/[^\\n;]*$" (get $file $key) }}
{{- $paths = append $paths (get $file $key) }}
{{- $_ := set $file $key (print $own (base (get $file $key))) }}
{{- else if and (eq $key "jar") $file.jar (not (regexMatch "^(?i)https?://" $file.jar)) }}
{{- $paths = append $paths $file.jar }}
{{- $_ := set $file "jar" (print $own (base $file.jar)) }}
{{- end }}
{{- end }}
{{- $copies := list }}
{{- range $job.libraries }}{{ $paths = append $paths . }}{{ $copies = append $copies (print $own (base .)) }}{{ end }}
{{- if $job.libraries }}{{ $_ := set $file "libraries" $copies }}{{ end }}
{{- if or $job.sql (hasKey $job "flink") }}
{{- $flink := $file.flink | default dict }}
{{- $home := $flink.home | default "/opt/flink" }}
{{- $paths = append $paths $home }}
{{- $_ := set $file "flink" (merge (dict "home" (print $own (base $home))) $flink) }}
{{- end }}
{{- $images = append $images (dict "name" $name "image" $job.image "paths" $paths) }}
{{- end }}
{{- $_ := set $files (printf "%s.yaml" $name) (toYaml $file) }}
{{- end }}
{{- end }}
{{- $pod := include "cairn.hookPod" (list . $images) -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $prefix }}jobs
  labels: {{- $labels | nindent 4 }}
  # Argo CD does not compare hooks, so whatever changes the hook must change these annotations.
  annotations:
    checksum/hook: {{ sha256sum $pod | quote }}
    {{- with $images }}
    cairn/images: {{ toJson . | quote }}
    {{- end }}
data: {{- toYaml $files | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $prefix }}apply
  labels: {{- $labels | nindent 4 }}
  annotations:
    helm.sh/hook: {{ if $files }}post-install,{{ end }}post-upgrade,post-rollback
    # A timeout counts as a failure, so Helm ends the hook when it gives up the release.
    helm.sh/hook-delete-policy: before-hook-creation{{ if not (.Values.hook).keep }},hook-succeeded,hook-failed{{ end }}
    helm.sh/hook-output-log-policy: hook-succeeded,hook-failed
spec:
  backoffLimit: 0 # An upgrade that was rolled back must not be tried again unasked.
  template: {{- $pod | nindent 4 }}

{{- /* The hook's pod. The argument is a list of the root and the jobs that have an image. */}}
{{- define "cairn.hookPod" -}}
{{- $images := last . -}}
{{- with $root := first . -}}
{{- $prefix := include "cairn.prefix" . -}}
{{- $own := .Values.commands -}}
{{- $agents := 0 -}}
{{- range include "cairn.pools" . | fromYamlArray -}}
{{- $agents = add $agents (.autoscaled | ternary 1 (int .replicas)) -}}
{{- end -}}
{{- if eq (.Values.recoverFrom | default "" | trimSuffix "/") (include "cairn.store" . | trimSuffix "/") -}}
{{- fail "recoverFrom is the same as store; give the new cluster a directory of its own" -}}
{{- end -}}
metadata: {{- include "cairn.commandMetadata" . | nindent 2 }}
spec:
  restartPolicy: Never
  automountServiceAccountToken: false
  {{- include "cairn.pod" . | nindent 2 }}
  {{- with include "cairn.placement" (list . $own) }}{{ trim . | nindent 2 }}{{ end }}
  {{- if or $images $own.initContainers }}
  initContainers:
    {{- with $own.initContainers }}{{ toYaml . | nindent 4 }}{{ end }}
    {{- range $index, $one := $images }}
    - name: jars-{{ $index }}
      image: {{ quote $one.image }}
      command: {{ append (concat (list "cp" "-RL") $one.paths) "/cairn-jars/" | toJson }}
      resources: {{ toJson $own.resources }}
      {{- include "cairn.restricted" $root | nindent 6 }}
      volumeMounts: [{name: jars-{{ $index }}, mountPath: /cairn-jars}]
    {{- end }}
  {{- end }}
  containers:
    - args:
        - job
        - apply
        - --file=/jobs
        - --prune
        - --await-agents={{ min 1 $agents }}
        {{- with .Values.recoverFrom }}
        - {{ printf "--recover-from=%s" . | quote }}
        {{- end }}
        {{- range (.Values.hook).extraArgs }}
        - {{ quote . }}
        {{- end }}
      {{- include "cairn.container" . | nindent 6 }}
      env:
        - {name: CAIRN_CONFIG, value: /client/client.yaml}
        # Images of earlier releases ignore this variable, but would refuse the option.
        - {name: CAIRN_EXPECT_AGENTS, value: {{ quote $agents }}}
        {{- with $own.env }}{{ toYaml . | nindent 8 }}{{ end }}
      resources: {{ toJson $own.resources }}
      volumeMounts:
        - {name: jobs, mountPath: /jobs, readOnly: true}
        - {name: client, mountPath: /client, readOnly: true}
        {{- include "cairn.mounts" . | nindent 8 }}
        {{- with $own.volumeMounts }}{{ toYaml . | nindent 8 }}{{ end }}
        {{- range $index, $one := $images }}
        - {name: jars-{{ $index }}, mountPath: /jars/{{ $one.name }}, readOnly: true}
        {{- end }}
  volumes:
    - {name: jobs, configMap: {name: {{ $prefix }}jobs}}
    {{- include "cairn.clientVolume" (list . (empty .Values.recoverFrom | ternary "operator" "admin")) | nindent 4 }}
    {{- include "cairn.volumes" . | nindent 4 }}
    {{- with $own.volumes }}{{ toYaml . | nindent 4 }}{{ end }}
    {{- range $index, $one := $images }}
    - {name: jars-{{ $index }}, emptyDir: {}}
    {{- end }}
{{- end }}
{{- end }}
