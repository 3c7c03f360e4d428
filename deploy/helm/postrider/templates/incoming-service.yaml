{{- if include "postrider.incomingAddress" . }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "postrider.name" . }}-in
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "postrider.labels" . | nindent 4 }}
  {{- $service := .Values.incomingService | default dict }}
  {{- with $service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $service.type | default "ClusterIP" }}
  selector:
    {{- include "postrider.selector" . | nindent 4 }}
    app.kubernetes.io/component: api
  ports:
    - name: incoming
      port: {{ $service.port | default (include "postrider.incomingPort" .) }}
      targetPort: incoming
{{- end }}
