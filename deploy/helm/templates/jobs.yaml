{{- /*
After each install and upgrade, a hook runs "cairn job apply --prune" on the listed jobs. The hook
runs even for an empty list, because the last job may just have been taken off.
*/ -}}
{{- $prefix := include "cairn.prefix" . }}
{{- $labels := include "cairn.labels" (list . "command") }}
{{- $files := dict }}
{{- $images := list }}
{{- range $name, $job := .Values.jobs }}
{{- if $job }}
{{- $file := merge (dict "name" $name "jar" (tpl $job.jar $)) (omit $job "image") }}
{{- if $job.image }}
{{- $paths := prepend ($job.libraries | default list) $file.jar }}
{{- $images = append $images (dict "name" $name "image" $job.image "paths" $paths) }}
{{- $copies := list }}
{{- range $paths }}{{ $copies = append $copies (printf "/jars/%s/%s" $name (base .)) }}{{ end }}
{{- $_ := set $file "jar" (first $copies) }}
{{- if $job.libraries }}{{ $_ := set $file "libraries" (rest $copies) }}{{ end }}
{{- end }}
{{- $_ := set $files (printf "%s.yaml" $name) (toYaml $file) }}
{{- end }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $prefix }}jobs
  labels: {{- $labels | nindent 4 }}
data: {{- toYaml $files | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $prefix }}apply
  labels: {{- $labels | nindent 4 }}
  annotations:
    helm.sh/hook: {{ if $files }}post-install,{{ end }}post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0 # An upgrade that was rolled back must not be tried again unasked.
  template:
    metadata:
      labels: {{- $labels | nindent 8 }}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      {{- include "cairn.pod" . | nindent 6 }}
      {{- with $images }}
      initContainers:
        {{- range $index, $one := . }}
        - name: jars-{{ $index }}
          image: {{ quote $one.image }}
          command: {{ append (concat (list "cp" "-RL") $one.paths) "/cairn-jars/" | toJson }}
          resources: {{ toJson $.Values.commands.resources }}
          {{- include "cairn.restricted" $ | nindent 10 }}
          volumeMounts: [{name: jars-{{ $index }}, mountPath: /cairn-jars}]
        {{- end }}
      {{- end }}
      containers:
        - args:
            - job
            - apply
            - --file=/jobs
            - --prune
            - --await-agents={{ .Values.agent.autoscaled | ternary 1 (int .Values.agent.replicas) }}
          {{- include "cairn.container" . | nindent 10 }}
          env: [{name: CAIRN_CONFIG, value: /client/client.yaml}]
          resources: {{ toJson .Values.commands.resources }}
          volumeMounts:
            - {name: jobs, mountPath: /jobs, readOnly: true}
            - {name: client, mountPath: /client, readOnly: true}
            {{- include "cairn.mounts" . | nindent 12 }}
            {{- range $index, $one := $images }}
            - {name: jars-{{ $index }}, mountPath: /jars/{{ $one.name }}, readOnly: true}
            {{- end }}
      volumes:
        - {name: jobs, configMap: {name: {{ $prefix }}jobs}}
        {{- include "cairn.operatorVolume" . | nindent 8 }}
        {{- include "cairn.volumes" . | nindent 8 }}
        {{- range $index, $one := $images }}
        - {name: jars-{{ $index }}, emptyDir: {}}
        {{- end }}
