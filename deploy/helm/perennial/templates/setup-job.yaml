{{- if .Values.setup.enabled }}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "perennial.metadata" (list . "setup") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    # A failed Job is kept for its log.
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 3
  template:
    metadata: {{- include "perennial.podMetadata" (list . "setup") | nindent 6 }}
    spec:
      restartPolicy: Never
      {{- include "perennial.podSpec" (dict "root" . "component" "setup" "own" .Values.setup "container" (dict "args" (list "setup"))) | nindent 6 }}
{{- end }}
