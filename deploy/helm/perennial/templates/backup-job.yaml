{{- if .Values.backup.enabled }}
{{- $script := printf "perennial backup \"$0\" && find \"$0\" -maxdepth 1 -name 'perennial-*.backup*' -mtime +%d -exec rm -r {} +" (int .Values.backup.keepDays) }}
{{- $container := dict "command" (list "tini" "-g" "--" "sh" "-c" $script "/var/lib/perennial/backups/") }}
{{- $claims := dict "backups" (.Values.backup.existingClaim | default (printf "%s-backups" (include "perennial.name" .))) }}
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "perennial.metadata" (list . "backup") | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  timeZone: {{ .Values.backup.timeZone | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A backup that hangs would otherwise block all later ones.
      activeDeadlineSeconds: 21600
      template:
        metadata: {{- include "perennial.podMetadata" (list . "backup") | nindent 10 }}
        spec:
          restartPolicy: Never
          {{- include "perennial.podSpec" (dict "root" . "component" "backup" "own" .Values.backup "container" $container "claims" $claims) | nindent 10 }}
{{- if not .Values.backup.existingClaim }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  {{- include "perennial.metadata" (list . "backups") | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [{{ .Values.backup.accessMode }}]
  {{- with .Values.backup.storageClass }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources:
    requests: { storage: {{ .Values.backup.size }} }
{{- end }}
{{- end }}
