apiVersion: v1
kind: Service
metadata:
  name: {{ include "postrider.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "postrider.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector:
    {{- include "postrider.selector" . | nindent 4 }}
    app.kubernetes.io/component: api
  ports:
    - name: api
      port: {{ .Values.service.port }}
      targetPort: api
