{{/*
A TOML value. Helm reads every number as a float, which toToml would write as
4000.0; JSON writes 4000, and its strings and booleans are also valid TOML.
*/}}
{{- define "postrider.tomlValue" -}}
{{- $items := list -}}
{{- if kindIs "map" . -}}
  {{- range $key, $value := . -}}
    {{- if not (kindIs "invalid" $value) -}}
      {{- $items = append $items (include "postrider.tomlPair" (list $key $value)) -}}
    {{- end -}}
  {{- end -}}
  {{- printf "{%s}" (join ", " $items) -}}
{{- else if kindIs "slice" . -}}
  {{- range . -}}
    {{- $items = append $items (include "postrider.tomlValue" .) -}}
  {{- end -}}
  {{- printf "[%s]" (join ", " $items) -}}
{{- else -}}
  {{- toRawJson . -}}
{{- end -}}
{{- end }}

{{/* Takes a list of a key and a value. */}}
{{- define "postrider.tomlPair" -}}
{{- $key := first . -}}
{{- regexMatch "^[A-Za-z0-9_-]+$" $key | ternary $key (toRawJson $key) }} = {{ include "postrider.tomlValue" (last .) -}}
{{- end }}

{{- define "postrider.tomlTable" -}}
{{- range $key, $value := . }}
{{- /* These take "on" or "off", which YAML reads as booleans unless quoted. */}}
{{- if and (kindIs "bool" $value) (has $key (list "fast_takeover" "hold_ddl" "notify" "pack_successes" "svix_payload_retention" "validate")) }}
{{- $value = ternary "on" "off" $value }}
{{- end }}
{{- if not (kindIs "invalid" $value) }}
{{ include "postrider.tomlPair" (list $key $value) }}
{{- end }}
{{- end }}
{{- end }}

{{/* The text of postrider.toml. */}}
{{- define "postrider.config" -}}
{{- include "postrider.checkConfig" . -}}
{{- with .Values.config.include -}}
include = {{ include "postrider.tomlValue" . }}
{{- end }}
{{- range $name, $section := omit .Values.config "include" }}
{{- if kindIs "map" $section }}
[{{ $name }}]{{ include "postrider.tomlTable" $section }}
{{- else }}
{{- range $section }}
[[{{ $name }}]]{{ include "postrider.tomlTable" . }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Rejects settings that would be ignored, break the pods or expose a secret. */}}
{{- define "postrider.checkConfig" -}}
{{- $port := "the image listens on ports 8080 and 9090; see service.port" -}}
{{- $secret := "it would be stored in a ConfigMap; add it to existingSecret and set its _file key to credential:KEY" -}}
{{- range $path, $reason := dict
  "node.name" "each node is named after its pod"
  "node.role" "each Deployment sets its role"
  "api.listen" $port "admin.listen" $port
  "api.key" $secret "storage.url" $secret "http.proxy_credentials" $secret -}}
  {{- $parts := splitList "." $path -}}
  {{- if dig (first $parts) (last $parts) "" $.Values.config -}}
    {{- fail (printf "config.%s cannot be set: %s" $path $reason) -}}
  {{- end -}}
{{- end -}}
{{- range .Values.extraEnv -}}
  {{- if hasPrefix "POSTRIDER_SHUTDOWN__" (toString .name) -}}
    {{- fail (printf "%s cannot be set in extraEnv: use config.shutdown, which also sets the grace period" .name) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* The address of the listener for incoming webhooks; empty if there is none. */}}
{{- define "postrider.incomingAddress" -}}
{{- $address := dig "incoming" "listen" "" .Values.config -}}
{{- range .Values.extraEnv -}}
  {{- if eq (toString .name) "POSTRIDER_INCOMING__LISTEN" }}{{ $address = .value }}{{ end -}}
{{- end -}}
{{- $address | default "" | toString | trim -}}
{{- end }}

{{- define "postrider.incomingPort" -}}
{{- $port := include "postrider.incomingAddress" . | regexFind ":[0-9]+$" | trimPrefix ":" | atoi -}}
{{- if has $port (list 0 8080 9090) -}}
  {{- fail "config.incoming.listen needs a port other than 0, 8080 and 9090, as in 0.0.0.0:8443" -}}
{{- end -}}
{{- $port -}}
{{- end }}

{{/*
shutdown.delay + shutdown.timeout + 10 s. The migration job's check-config
rejects a malformed duration.
*/}}
{{- define "postrider.gracePeriod" -}}
{{- $delay := dig "shutdown" "delay" "0s" .Values.config -}}
{{- $timeout := dig "shutdown" "timeout" "20s" .Values.config -}}
{{- $units := dict "s" 1 "m" 60 "h" 3600 "d" 86400 "w" 604800 -}}
{{- $seconds := 10 -}}
{{- range regexFindAll "[0-9.]+ *[a-z]+" (printf "%v, %v" $delay $timeout | lower) -1 -}}
  {{- $unit := regexFind "[a-z]+" . -}}
  {{- $factor := regexMatch "^(ms|milli)" $unit | ternary 0.001 (get $units (trunc 1 $unit)) -}}
  {{- $seconds = addf $seconds (mulf (regexFind "[0-9.]+" .) $factor) -}}
{{- end -}}
{{- ceil $seconds | int -}}
{{- end }}
