{{/*
The values of all pools, as a YAML list that begins with the default pool. Each element has the keys
of "agent", and also these: "pool" is the pool's name, which is empty for the default pool; "name" is
the name of its objects; "app" is the label that selects its pods; and "image" is their image.
*/}}
{{- define "cairn.pools" -}}
{{- $prefix := include "cairn.prefix" . -}}
{{- $agent := deepCopy .Values.agent -}}
{{- $_ := set $agent "name" (printf "%sagent" $prefix) -}}
{{- $_ := set $agent "app" (printf "%s-agent" .Release.Name) -}}
{{- $_ := set $agent "image" (include "cairn.image" .) -}}
{{- $all := list $agent -}}
{{- range $pool, $given := .Values.pools -}}
{{- if kindIs "map" $given -}}
{{- if eq $pool "default" -}}
{{- fail "pools.default is not allowed; the values under agent describe the default pool" -}}
{{- end -}}
{{- if and $given.serviceAccount $given.serviceAccountAnnotations -}}
{{- fail (printf "pools.%s.serviceAccountAnnotations has no effect with serviceAccount; annotate that account" $pool) -}}
{{- end -}}
{{- $name := printf "%spool-%s" $prefix $pool -}}
{{- $own := deepCopy $agent -}}
{{- range list (dict "pool" $pool "name" $name "app" $name "replicas" 2 "autoscaled" false) $given -}}
{{- range $key, $value := . }}{{ $_ := set $own $key $value }}{{ end -}}
{{- end -}}
{{- $_ := set $own "image" (tpl $own.image $) -}}
{{- $last := printf "%s-%d" $name ($own.autoscaled | ternary 999 (max 0 (sub (int $own.replicas) 1))) -}}
{{- if gt (len $last) 32 -}}
{{- fail (printf "the pod %s would have a name of more than 32 characters; give the pool %s a shorter name" $last $pool) -}}
{{- end -}}
{{- $all = append $all $own -}}
{{- end -}}
{{- end -}}
{{ toYaml $all }}
{{- end -}}

{{/* The labels of a pool's objects. The argument is a list of the root, the pool and more labels. */}}
{{- define "cairn.agentLabels" -}}
{{- $labels := include "cairn.labels" (list (first .) "agent" (last .)) -}}
{{- with index . 1 -}}
{{- if .pool -}}
{{ include "cairn.override" (list $labels (dict "app" .app "cairn/pool" .pool)) }}
{{- else -}}
{{ $labels }}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The labels that select the agents of all pools, as a map on one line. */}}
{{- define "cairn.allAgents" -}}
{{- if include "cairn.pools" . | fromYamlArray | rest -}}
{app.kubernetes.io/name: cairn, app.kubernetes.io/instance: {{ quote .Release.Name }}, app.kubernetes.io/component: agent}
{{- else -}}
{app: {{ .Release.Name }}-agent}
{{- end -}}
{{- end -}}
