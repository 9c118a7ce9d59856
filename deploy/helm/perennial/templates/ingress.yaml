{{- if .Values.ingress.enabled }}
{{- $hosts := dict "console" .Values.host }}
{{- if .Values.temporalUi.enabled }}{{ $_ := set $hosts "temporal-ui" .Values.temporalUi.host }}{{ end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "perennial.metadata" (list . "") | nindent 2 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  tls:
    - hosts: {{ values $hosts | sortAlpha | toJson }}
      {{- with .Values.ingress.tlsSecret }}
      secretName: {{ . | quote }}
      {{- end }}
  rules:
    {{- range $component, $host := $hosts }}
    - host: {{ $host | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "perennial.name" $ }}-{{ $component }}
                port: { name: http }
          - path: /metrics
            pathType: Prefix
            backend:
              service:
                name: {{ include "perennial.name" $ }}-blocked
                port: { name: http }
    {{- end }}
---
# An Ingress cannot deny a path, so /metrics leads to a Service without endpoints.
apiVersion: v1
kind: Service
metadata: {{- include "perennial.metadata" (list . "blocked") | nindent 2 }}
spec:
  ports:
    - { name: http, port: 80 }
{{- end }}
