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
        metadata:
          labels: {{- $labels | nindent 12 }}
        spec:
          restartPolicy: Never
          # The backup reads the store with the coordinators' identity, such as their IAM role.
          serviceAccountName: {{ include "cairn.prefix" . }}coordinator
          automountServiceAccountToken: false
          {{- include "cairn.pod" . | nindent 10 }}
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
                {{- with .Values.coordinator.env }}{{ toYaml . | nindent 16 }}{{ end }}
              resources: {{ toJson .Values.commands.resources }}
              volumeMounts:
                - {name: client, mountPath: /client, readOnly: true}
                {{- include "cairn.mounts" . | nindent 16 }}
                {{- with .Values.coordinator.volumeMounts }}{{ toYaml . | nindent 16 }}{{ end }}
          volumes:
            {{- include "cairn.operatorVolume" . | nindent 12 }}
            {{- include "cairn.volumes" . | nindent 12 }}
            {{- with .Values.coordinator.volumes }}{{ toYaml . | nindent 12 }}{{ end }}
{{- end }}
