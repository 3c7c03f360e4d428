{{/* The fields that every pod has, apart from its containers. Takes root and configMap. */}}
{{- define "postrider.pod" -}}
{{- $values := .root.Values -}}
automountServiceAccountToken: false
{{- /* A Service named postrider-* would add POSTRIDER_* variables. */}}
enableServiceLinks: false
securityContext: {{- toYaml $values.podSecurityContext | nindent 2 }}
{{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" "affinity" "priorityClassName" "serviceAccountName" }}
{{- with get $values $field }}
{{ toYaml (dict $field .) }}
{{- end }}
{{- end }}
volumes:
  - name: config
    configMap:
      name: {{ .configMap }}
  - name: secrets
    secret:
      secretName: {{ required "existingSecret is required: the name of a Secret with the keys database_url, secret_key and api_key" $values.existingSecret | quote }}
      defaultMode: 288 # 0440
  {{- with $values.extraVolumes }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The fields that every container has. */}}
{{- define "postrider.container" -}}
{{- $tag := .Values.image.tag | default .Chart.AppVersion -}}
image: "{{ .Values.image.repository }}:{{ kindIs "string" $tag | ternary $tag (toJson $tag) }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
env:
  - name: POSTRIDER_CONFIG
    value: /etc/postrider/postrider.toml
  - name: CREDENTIALS_DIRECTORY
    value: /run/secrets/postrider
  {{- with .Values.extraEnv }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
volumeMounts:
  - name: config
    mountPath: /etc/postrider
    readOnly: true
  - name: secrets
    mountPath: /run/secrets/postrider
    readOnly: true
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
