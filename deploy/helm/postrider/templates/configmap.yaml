{{- /* `helm template` does not show the notes. */ -}}
# {{ cat (include "postrider.connectionsNote" .) (include "postrider.warnings" .) | replace " \n" "\n" | trim | replace "\n" "\n# " }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "postrider.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "postrider.labels" . | nindent 4 }}
data:
  postrider.toml: |
    {{- include "postrider.config" . | trim | nindent 4 }}
