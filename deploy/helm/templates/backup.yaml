{{- if .Values.backup.target }}
{{- $labels := include "cairn.labels" (list . "command") -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "cairn.prefix" . }}backup
  labels: {{- $labels | nindent 4 }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        metadata: {{- include "cairn.commandMetadata" . | nindent 10 }}
        spec:
          restartPolicy: Never
          # The backup reads the store with the coordinators' identity, such as their IAM role.
          serviceAccountName: {{ include "cairn.prefix" . }}coordinator
          automountServiceAccountToken: false
          {{- include "cairn.pod" . | nindent 10 }}
          {{- with include "cairn.placement" (list . .Values.commands) }}{{ trim . | nindent 10 }}{{ end }}
          {{- with .Values.commands.initContainers }}
          initContainers: {{- toYaml . | nindent 12 }}
          {{- end }}
          containers:
            - args:
                - cluster
                - backup
                - {{ quote .Values.backup.target }}
                - {{ printf "--root=%s" (include "cairn.store" .) | quote }}
                - --keep={{ int .Values.backup.keep }}
                {{- range $key, $value := .Values.hadoop }}
                - {{ printf "--hadoop=%s=%s" $key $value | quote }}
                {{- end }}
              {{- include "cairn.container" . | nindent 14 }}
              {{- with include "cairn.storeEnvironment" . }}
              {{ . }}
              {{- end }}
              env:
                - {name: CAIRN_CONFIG, value: /client/client.yaml}
                {{- with concat (.Values.coordinator.env | default list) (.Values.commands.env | default list) | uniq }}{{ toYaml . | nindent 16 }}{{ end }}
              resources: {{ toJson .Values.commands.resources }}
              volumeMounts:
                - {name: client, mountPath: /client, readOnly: true}
                {{- include "cairn.mounts" . | nindent 16 }}
                {{- with concat (.Values.coordinator.volumeMounts | default list) (.Values.commands.volumeMounts | default list) | uniq }}{{ toYaml . | nindent 16 }}{{ end }}
          volumes:
            {{- include "cairn.clientVolume" (list . "operator") | nindent 12 }}
            {{- include "cairn.volumes" . | nindent 12 }}
            {{- with concat (.Values.coordinator.volumes | default list) (.Values.commands.volumes | default list) | uniq }}{{ toYaml . | nindent 12 }}{{ end }}
{{- end }}
