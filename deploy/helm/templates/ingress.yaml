{{- if (.Values.ingress).enabled }}
{{- $own := .Values.ingress }}
{{- $name := printf "%sadmin" (include "cairn.prefix" .) }}
{{- $host := required "set ingress.host to the name under which people reach the dashboard" $own.host }}
{{- /* These follow the recipe for nginx in docs/security.md. Other controllers ignore them. */}}
{{- $annotations := dict }}
{{- range $key, $value := dict "backend-protocol" "HTTPS" "proxy-body-size" "256m" "proxy-connect-timeout" "2" "proxy-read-timeout" "1800" }}
{{- $_ := set $annotations (print "nginx.ingress.kubernetes.io/" $key) $value }}
{{- end }}
{{- range $key, $value := $own.annotations }}{{ $_ := set $annotations $key $value }}{{ end -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "cairn.labels" (list . "coordinator") | nindent 4 }}
  annotations: {{- toYaml $annotations | nindent 4 }}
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
          - path: {{ include "cairn.pathPrefix" . | default "/" | quote }}
            pathType: Prefix
            backend: {service: {name: {{ $name }}, port: {name: admin}}}
{{- end }}
