{{- define "perennial.policy" -}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "perennial.metadata" (list .root .name) | nindent 2 }}
spec:
  podSelector: {{- include "perennial.pods" (list .root .pods) | nindent 4 }}
{{- end }}

{{/* Takes (list $ COMPONENTS). */}}
{{- define "perennial.pods" -}}
matchLabels: {{- include "perennial.selector" (list (first .) "") | nindent 2 }}
{{- with last . }}
matchExpressions:
  - { key: app.kubernetes.io/component, operator: In, values: {{ toJson . }} }
{{- end }}
{{- end }}

{{- with .Values.networkPolicy }}
{{- if .enabled }}
{{- if not (kindIs "slice" .ingressFrom) }}
{{- fail "networkPolicy.ingressFrom is required: select the namespace of your ingress controller, as shown in values.yaml" }}
{{- end }}
{{- $services := list "intake" "notification" "reporting" }}
{{ include "perennial.policy" (dict "root" $ "name" "default" "pods" list) }}
  # Denies everything but DNS. The policies below add to it.
  policyTypes: [Ingress, Egress]
  egress:
    - ports:
        - { port: 53, protocol: UDP }
        - { port: 53, protocol: TCP }
{{ include "perennial.policy" (dict "root" $ "name" "console" "pods" (list "console")) }}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector: {{- include "perennial.pods" (list $ $services) | nindent 12 }}
{{ include "perennial.policy" (dict "root" $ "name" "services" "pods" $services) }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {{- include "perennial.pods" (list $ (list "console")) | nindent 12 }}
      ports: [{ port: http }]
{{- /* Intake passes the database links of site agents on to the workers. */}}
{{- $workers := list "worker" "copy-worker" }}
{{ include "perennial.policy" (dict "root" $ "name" "intake" "pods" (list "intake")) }}
  policyTypes: [Egress]
  egress:
    - to:
        - podSelector: {{- include "perennial.pods" (list $ $workers) | nindent 12 }}
{{ include "perennial.policy" (dict "root" $ "name" "workers" "pods" $workers) }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {{- include "perennial.pods" (list $ (list "intake")) | nindent 12 }}
      ports: [{ port: http }]
{{- /* A rule with an empty list of peers would admit everybody. */}}
{{- with .ingressFrom }}
{{ include "perennial.policy" (dict "root" $ "name" "public" "pods" (list "console" "temporal-ui")) }}
  policyTypes: [Ingress]
  ingress:
    - from: {{- toYaml . | nindent 8 }}
      ports: [{ port: http }]
{{- end }}
{{- with .metricsFrom }}
{{ include "perennial.policy" (dict "root" $ "name" "metrics" "pods" (include "perennial.ports" $ | fromYaml | keys | sortAlpha)) }}
  policyTypes: [Ingress]
  ingress:
    - from: {{- toYaml . | nindent 8 }}
{{- end }}
{{- with .egress }}
{{- $pods := concat $services (list "worker" "copy-worker" "setup" "backup" "temporal-ui") }}
{{- if or $.Values.env.OTEL_EXPORTER_OTLP_ENDPOINT (dig "env" "OTEL_EXPORTER_OTLP_ENDPOINT" "" $.Values.processes.console) }}
{{- $pods = append $pods "console" }}
{{- end }}
{{ include "perennial.policy" (dict "root" $ "name" "egress" "pods" $pods) }}
  policyTypes: [Egress]
  egress: {{- toYaml . | nindent 4 }}
{{- end }}
{{- end }}
{{- end }}
