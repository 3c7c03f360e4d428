{{/* Leaves room for the longest suffix, "-migrate", within 63 characters. */}}
{{- define "postrider.name" -}}
{{- $name := ternary .Release.Name (printf "postrider-%s" .Release.Name) (hasPrefix "postrider" .Release.Name) -}}
{{- if gt (len $name) 55 -}}
{{- $name = printf "%s-%s" (trunc 46 $name) (sha256sum $name | trunc 8) -}}
{{- end -}}
{{- replace "." "-" $name -}}
{{- end }}

{{- define "postrider.selector" -}}
app.kubernetes.io/name: postrider
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "postrider.labels" -}}
{{ include "postrider.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}
