{{/* Short enough for the longest suffix, and for a CronJob's limit of 52 characters. */}}
{{- define "perennial.name" -}}
{{- $name := contains "perennial" .Release.Name | ternary .Release.Name (printf "%s-perennial" .Release.Name) | replace "." "-" -}}
{{- if gt (len $name) 44 }}{{ $name = printf "%s-%s" (trunc 35 $name) (sha256sum $name | trunc 8) }}{{ end -}}
{{- regexMatch "^[a-z]" $name | ternary $name (printf "p%s" $name) -}}
{{- end }}

{{- define "perennial.ports" -}}
{ console: 4000, intake: 4100, notification: 4200, reporting: 4300, worker: 4400, copy-worker: 4401 }
{{- end }}

{{/* The templates below take (list $ COMPONENT). An empty component selects all pods of the release. */}}
{{- define "perennial.selector" -}}
app.kubernetes.io/name: perennial
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
{{- with last . }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{- define "perennial.labels" -}}
{{ include "perennial.selector" . }}
app.kubernetes.io/version: {{ (first .).Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ (first .).Release.Service }}
{{- end }}

{{- define "perennial.metadata" -}}
name: {{ include "perennial.name" (first .) }}{{ with last . }}-{{ . }}{{ end }}
namespace: {{ (first .).Release.Namespace | quote }}
labels: {{- include "perennial.labels" . | nindent 2 }}
{{- end }}

{{- define "perennial.podMetadata" -}}
labels: {{- include "perennial.labels" . | nindent 2 }}
{{- with (first .).Values.podAnnotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* Takes $. */}}
{{- define "perennial.podDefaults" -}}
automountServiceAccountToken: false
# A Service named "temporal" would otherwise add TEMPORAL_* variables.
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "perennial.securityContext" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: { drop: [ALL] }
{{- end }}

{{/* The Secrets with Temporal's certificates, by volume name. Takes $. */}}
{{- define "perennial.temporalSecrets" -}}
{{- with .Values.temporal.tls }}
{{ with .caSecret }}temporal-ca: {{ . | quote }}{{ end }}
{{ with .clientSecret }}temporal-client: {{ . | quote }}{{ end }}
{{- end }}
{{- end }}
