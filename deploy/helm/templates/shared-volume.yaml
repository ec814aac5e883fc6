{{- with .Values.sharedVolume }}
{{- if .enabled }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ include "cairn.prefix" $ }}shared
  labels: {{- include "cairn.labels" (list $ "store") | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep} # It holds the checkpoints.
spec:
  accessModes: [{{ .accessMode }}]
  resources: {requests: {storage: {{ .size }}}}
  {{- with .storageClass }}
  storageClassName: {{ . }}
  {{- end }}
{{- end }}
{{- end }}
