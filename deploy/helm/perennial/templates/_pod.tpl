{{/* Which keys of existingSecret each component gets. */}}
{{- define "perennial.secretKeys" -}}
console: [PROXY_SECRET, OTEL_EXPORTER_OTLP_HEADERS]
intake: [MONGODB_URI, PERENNIAL_MASTER_KEY, AUTH_SECRET, PROXY_SECRET, AUDIT_ANCHORS_URI, TEMPORAL_API_KEY, OTEL_EXPORTER_OTLP_HEADERS]
notification: [MONGODB_URI, PERENNIAL_MASTER_KEY, SMTP_URL, PROXY_SECRET, DEAD_MANS_SWITCH_URL, OTEL_EXPORTER_OTLP_HEADERS]
reporting: [MONGODB_URI, PROXY_SECRET, OTEL_EXPORTER_OTLP_HEADERS]
worker: [MONGODB_URI, PERENNIAL_STAGING_URL, PERENNIAL_MASTER_KEY, AUDIT_ANCHORS_URI, TEMPORAL_API_KEY, OTEL_EXPORTER_OTLP_HEADERS]
copy-worker: [MONGODB_URI, PERENNIAL_STAGING_URL, PERENNIAL_MASTER_KEY, AUDIT_ANCHORS_URI, TEMPORAL_API_KEY, OTEL_EXPORTER_OTLP_HEADERS]
setup: [MONGODB_URI, PERENNIAL_MASTER_KEY, TEMPORAL_API_KEY]
backup: [MONGODB_URI, PERENNIAL_MASTER_KEY, AUTH_SECRET]
{{- end }}

{{/* How many workflows fit into a worker's memory request. Takes a quantity, such as 768Mi. */}}
{{- define "perennial.cachedWorkflows" -}}
{{- $unit := regexFind "[A-Za-z]+$" . }}
{{- $factor := get (dict "k" 1e3 "M" 1e6 "G" 1e9 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824) $unit | default 1 }}
{{- $mib := divf (mulf (trimSuffix $unit .) $factor) 1048576 | int }}
{{- sub $mib 368 | mul 5 | max 100 }}
{{- end }}

{{/* The settings that are not secret, as a map. Takes (list $ COMPONENT). */}}
{{- define "perennial.settings" -}}
{{- $root := first . }}
{{- $component := last . }}
{{- $values := $root.Values }}
{{- $ports := include "perennial.ports" $root | fromYaml }}
{{- range list "CONSOLE" "INTAKE" "NOTIFICATION" "REPORTING" }}
{{ . }}_URL: https://{{ $values.host }}
{{- end }}
{{- with $values.temporalUi.enabled | ternary (printf "https://%s" $values.temporalUi.host) $values.temporalUi.url }}
TEMPORAL_UI_URL: {{ . | quote }}
{{- end }}
{{- with get $ports $component }}
PORT: {{ . }}
{{- end }}
{{- if eq $component "worker" }}
{{- with dig "requests" "memory" "" $values.processes.worker.resources }}
WORKER_CACHED_WORKFLOWS: {{ include "perennial.cachedWorkflows" (toString .) }}
{{- end }}
{{- end }}
{{- if eq $component "console" }}
{{- range list "intake" "notification" "reporting" }}
{{ upper . }}_INTERNAL_URL: http://{{ include "perennial.name" $root }}-{{ . }}:{{ get $ports . }}
{{- end }}
{{- with $values.trustedProxies }}
TRUSTED_PROXIES: {{ join "," . | quote }}
{{- end }}
{{- else if eq $component "notification" }}
MAIL_FROM: {{ $values.mailFrom | quote }}
{{- else if has $component (list "intake" "worker" "copy-worker" "setup") }}
TEMPORAL_ADDRESS: {{ $values.temporal.address | quote }}
TEMPORAL_NAMESPACE: {{ $values.temporal.namespace | quote }}
{{- with $values.temporal.tls }}
{{- if or .enabled .caSecret .clientSecret .serverName }}
TEMPORAL_TLS: 'true'
{{- end }}
{{- with .serverName }}
TEMPORAL_TLS_SERVER_NAME: {{ . | quote }}
{{- end }}
{{- if .caSecret }}
TEMPORAL_TLS_SERVER_CA_CERT_PATH: /etc/temporal-ca/ca.crt
{{- end }}
{{- if .clientSecret }}
TEMPORAL_TLS_CLIENT_CERT_PATH: /etc/temporal-client/tls.crt
TEMPORAL_TLS_CLIENT_KEY_PATH: /etc/temporal-client/tls.key
{{- end }}
{{- end }}
{{- if ne $component "setup" }}
AUDIT_SEALER: worker
{{- end }}
{{- end }}
{{- end }}

{{/*
The spec of a pod that runs the image. Takes a dict:
root, component, own (the component's values), container (command, probes), claims (folder under /var/lib/perennial: claim).
*/}}
{{- define "perennial.podSpec" -}}
{{- $values := .root.Values }}
{{- $settings := include "perennial.settings" (list .root .component) | fromYaml }}
{{- $certificates := hasKey $settings "TEMPORAL_ADDRESS" | ternary (include "perennial.temporalSecrets" .root | fromYaml) dict }}
{{- include "perennial.podDefaults" .root }}
containers:
  - name: {{ .component }}
    image: {{ printf "%s:%s" $values.image.repository ($values.image.tag | default .root.Chart.AppVersion) | quote }}
    imagePullPolicy: {{ $values.image.pullPolicy }}
    {{- toYaml .container | nindent 4 }}
    securityContext: {{- include "perennial.securityContext" . | nindent 6 }}
    resources: {{- toYaml .own.resources | nindent 6 }}
    {{- with .own.envFrom }}
    envFrom: {{- toYaml . | nindent 6 }}
    {{- end }}
    env:
      {{- range $name, $value := mergeOverwrite $settings $values.env (.own.env | default dict) }}
      - name: {{ $name }}
        {{- /* toJson keeps a large number out of exponent notation, and $$ keeps Kubernetes from expanding $(NAME). */}}
        value: {{ kindIs "string" $value | ternary $value (toJson $value) | replace "$" "$$" | quote }}
      {{- end }}
      {{- range get (include "perennial.secretKeys" . | fromYaml) .component }}
      - name: {{ . }}
        valueFrom:
          secretKeyRef:
            name: {{ $values.existingSecret | quote }}
            key: {{ . }}
            optional: {{ has . (list "TEMPORAL_API_KEY" "PERENNIAL_STAGING_URL" "DEAD_MANS_SWITCH_URL" "OTEL_EXPORTER_OTLP_HEADERS") }}
      {{- end }}
    volumeMounts:
      - { name: tmp, mountPath: /tmp }
      {{- range $name, $_ := .claims }}
      - { name: {{ $name }}, mountPath: /var/lib/perennial/{{ $name }} }
      {{- end }}
      {{- range $name, $_ := $certificates }}
      - { name: {{ $name }}, mountPath: /etc/{{ $name }}, readOnly: true }
      {{- end }}
      {{- with concat $values.volumeMounts (.own.volumeMounts | default list) }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
volumes:
  - name: tmp
    emptyDir: { sizeLimit: {{ .own.tmpSize | default "256Mi" }} }
  {{- range $name, $claim := .claims }}
  - name: {{ $name }}
    persistentVolumeClaim: { claimName: {{ $claim | quote }} }
  {{- end }}
  {{- range $name, $secret := $certificates }}
  - name: {{ $name }}
    secret: { secretName: {{ $secret | quote }} }
  {{- end }}
  {{- with concat $values.volumes (.own.volumes | default list) }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
