{{- /*
The authority and the tokens are created once. Later renderings find them in the cluster, and they
outlive an uninstall, as the volumes do. A tool that renders without access to the cluster, such as
Argo CD, must name existing Secrets instead.
*/ -}}
{{- $prefix := include "cairn.prefix" . }}
{{- if ne (empty .Values.authority.existingSecret) (empty .Values.authority.existingConfigMap) }}
{{- fail "set both authority.existingSecret and authority.existingConfigMap, or neither" }}
{{- end }}
{{- if and .Values.authority.existingConfigMap .Values.authority.alsoTrusted }}
{{- fail "authority.alsoTrusted has no effect with authority.existingConfigMap; put the certificates into that ConfigMap" }}
{{- end }}
{{- if contains "PRIVATE KEY" (.Values.authority.alsoTrusted | default "") }}
{{- fail "authority.alsoTrusted holds a private key, which every job could read; give only certificates" }}
{{- end }}
{{- if and .Values.tokens.existingSecret .Values.tokens.extra }}
{{- fail "tokens.extra has no effect with tokens.existingSecret; put the lines into that Secret" }}
{{- end }}
{{- if not .Values.authority.existingSecret }}
{{- $name := include "cairn.authoritySecret" . }}
{{- $data := (lookup "v1" "Secret" .Release.Namespace $name).data }}
{{- if not $data }}
{{- $made := genCAWithKey (printf "Cairn %s/%s" .Release.Namespace .Release.Name | trunc 64) 3650 (genPrivateKey "ecdsa") }}
{{- $data = dict "tls.crt" (b64enc $made.Cert) "tls.key" (b64enc $made.Key) }}
{{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "cairn.labels" (list . "coordinator") | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
type: kubernetes.io/tls
data: {{- toYaml $data | nindent 2 }}
---
# Agents mount this, and never the Secret with the authority's key.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "cairn.trustConfigMap" . }}
  labels: {{- include "cairn.labels" (list . "coordinator") | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  {{- $trusted := get $data "tls.crt" | b64dec }}
  {{- with .Values.authority.alsoTrusted }}{{ $trusted = printf "%s\n%s\n" (trim $trusted) (trim .) }}{{ end }}
  ca.crt: {{ quote $trusted }}
{{- end }}
{{- if not .Values.tokens.existingSecret }}
{{- $name := include "cairn.tokenSecret" . }}
{{- $old := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{- $lines := list }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "cairn.labels" (list . "coordinator") | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
data:
  {{- range $who, $role := dict "admin" "admin" "operator" "operator" "prometheus" "viewer" }}
  {{- $token := get $old $who | b64dec | default (printf "cairn_%s" (randAlphaNum 43)) }}
  {{- $lines = append $lines (printf "%s %s sha256:%s" $who $role (sha256sum $token)) }}
  {{ $who }}: {{ b64enc $token }}
  {{- end }}
  {{- /* The coordinators remember these revocations, so that no rollback can undo them. */}}
  {{- $lines = concat $lines .Values.tokens.extra }}
  {{- $valid := join " " $lines }}
  {{- range regexFindAll "sha256:[0-9a-f]{64}" (get $old "tokens" | b64dec) -1 | uniq }}
  {{- if not (contains . $valid) }}{{ $lines = append $lines (printf "# revoked %s" .) }}{{ end }}
  {{- end }}
  tokens: {{ printf "%s\n" (join "\n" $lines) | b64enc }}
{{- end }}
