{{- /*
The hook runs before the release's ConfigMap is created or updated, so it has
its own copy. A failed job is kept for its log.
*/ -}}
{{- $name := printf "%s-migrate" (include "postrider.name" .) -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "postrider.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    helm.sh/hook-weight: "-1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
data:
  postrider.toml: |
    {{- include "postrider.config" . | trim | nindent 4 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "postrider.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
    helm.sh/hook-weight: "0"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 3
  template:
    metadata:
      labels:
        {{- include "postrider.labels" . | nindent 8 }}
        app.kubernetes.io/component: migrate
    spec:
      restartPolicy: Never
      {{- include "postrider.pod" (dict "root" . "configMap" $name) | nindent 6 }}
      containers:
        - name: migrate
          {{- /* New pods skip resource definitions that were once replaced; only `apply` restores them. */}}
          command:
            - /bin/sh
            - -c
            - postrider check-config && postrider migrate up "$@" && postrider apply
            - migrate
          args: {{ toJson (.Values.migration.extraArgs | default list) }}
          resources: {{- toYaml .Values.migration.resources | nindent 12 }}
          {{- include "postrider.container" . | nindent 10 }}
