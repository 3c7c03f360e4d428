{{- if .Values.ingress.enabled }}
{{- $host := required "ingress.host is required with ingress.enabled" .Values.ingress.host }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "postrider.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "postrider.labels" . | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - hosts: [{{ quote $host }}]
      secretName: {{ quote . }}
  {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          {{- range .Values.ingress.paths }}
          - path: {{ quote . }}
            pathType: Prefix
            backend:
              service:
                {{- if and (include "postrider.incomingAddress" $) (regexMatch "^/in(/|$)" .) }}
                name: {{ include "postrider.name" $ }}-in
                port: {name: incoming}
                {{- else }}
                name: {{ include "postrider.name" $ }}
                port: {name: api}
                {{- end }}
          {{- end }}
{{- end }}
