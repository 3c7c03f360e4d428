{{- /* One monitor gives both roles the same job label, by which the alert rules aggregate. */}}
{{- if .Values.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "postrider.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "postrider.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels: {{- include "postrider.selector" . | nindent 6 }}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [api, worker]}
  podMetricsEndpoints:
    - port: admin
      interval: {{ quote .Values.podMonitor.interval }}
{{- end }}
