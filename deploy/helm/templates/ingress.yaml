{{- if (.Values.ingress).enabled }}
{{- $own := .Values.ingress }}
{{- $name := printf "%sadmin" (include "cairn.prefix" .) }}
{{- $host := required "set ingress.host to the name under which people reach the dashboard" $own.host -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "cairn.labels" (list . "coordinator") | nindent 4 }}
  {{- with $own.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $own.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  # Requests carry tokens, so the Ingress always has TLS.
  tls:
    - hosts: [{{ quote $host }}]
      {{- with $own.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: {{ $name }}, port: {name: admin}}}
{{- end }}
