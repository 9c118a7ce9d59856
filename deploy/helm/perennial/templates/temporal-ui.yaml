{{- if .Values.temporalUi.enabled }}
{{- $ui := .Values.temporalUi }}
{{- $id := list . "temporal-ui" }}
{{- $certificates := include "perennial.temporalSecrets" . | fromYaml }}
{{- if eq $ui.host .Values.host }}{{ fail "temporalUi.host must differ from host" }}{{ end }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "perennial.metadata" $id | nindent 2 }}
spec:
  replicas: 1
  selector:
    matchLabels: {{- include "perennial.selector" $id | nindent 6 }}
  template:
    metadata: {{- include "perennial.podMetadata" $id | nindent 6 }}
    spec:
      {{- include "perennial.podDefaults" . | nindent 6 }}
      containers:
        - name: temporal-ui
          image: {{ $ui.image | quote }}
          securityContext: {{- include "perennial.securityContext" . | nindent 12 }}
          resources: {{- toYaml $ui.resources | nindent 12 }}
          ports:
            - { name: http, containerPort: 8080 }
          readinessProbe:
            httpGet: { path: /healthz, port: http }
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            initialDelaySeconds: 30
          env:
            - { name: TEMPORAL_ADDRESS, value: {{ .Values.temporal.address | quote }} }
            - { name: TEMPORAL_DEFAULT_NAMESPACE, value: {{ .Values.temporal.namespace | quote }} }
            - { name: TEMPORAL_DISABLE_WRITE_ACTIONS, value: 'true' }
            - { name: TEMPORAL_DISABLE_NEWS_FETCH, value: 'true' }
            # Its access log would contain decrypted text, from /render?content=...
            - { name: TEMPORAL_HIDE_LOGS, value: 'true' }
            - { name: TEMPORAL_CORS_ORIGINS, value: 'https://{{ $ui.host }}' }
            - { name: TEMPORAL_CODEC_ENDPOINT, value: 'https://{{ .Values.host }}/codec' }
            - { name: TEMPORAL_CODEC_INCLUDE_CREDENTIALS, value: 'true' }
            - { name: TEMPORAL_CODEC_DEFAULT_ERROR_LINK, value: 'https://{{ .Values.host }}/sign-in' }
            - { name: TEMPORAL_AUTH_ENABLED, value: 'true' }
            - { name: TEMPORAL_AUTH_PROVIDER_URL, value: {{ $ui.oidc.providerUrl | quote }} }
            - { name: TEMPORAL_AUTH_CLIENT_ID, value: {{ $ui.oidc.clientId | quote }} }
            - { name: TEMPORAL_AUTH_CALLBACK_URL, value: 'https://{{ $ui.host }}/auth/sso/callback' }
            - { name: TEMPORAL_AUTH_SCOPES, value: 'openid,profile,email' }
            - name: TEMPORAL_AUTH_CLIENT_SECRET
              valueFrom:
                secretKeyRef: { name: {{ $ui.oidc.existingSecret | quote }}, key: TEMPORAL_AUTH_CLIENT_SECRET }
            {{- with .Values.temporal.tls }}
            {{- if or .enabled .caSecret .clientSecret .serverName }}
            - { name: TEMPORAL_TLS_ENABLE_HOST_VERIFICATION, value: 'true' }
            - { name: TEMPORAL_TLS_SERVER_NAME, value: {{ .serverName | default (regexReplaceAll ":[0-9]+$" $.Values.temporal.address "") | quote }} }
            {{- end }}
            {{- if .caSecret }}
            - { name: TEMPORAL_TLS_CA, value: /etc/temporal-ca/ca.crt }
            {{- end }}
            {{- if .clientSecret }}
            - { name: TEMPORAL_TLS_CERT, value: /etc/temporal-client/tls.crt }
            - { name: TEMPORAL_TLS_KEY, value: /etc/temporal-client/tls.key }
            {{- end }}
            {{- end }}
          {{- with $certificates }}
          volumeMounts:
            {{- range $name, $_ := . }}
            - { name: {{ $name }}, mountPath: /etc/{{ $name }}, readOnly: true }
            {{- end }}
      volumes:
        {{- range $name, $secret := . }}
        - name: {{ $name }}
          secret: { secretName: {{ $secret | quote }} }
        {{- end }}
          {{- end }}
---
apiVersion: v1
kind: Service
metadata: {{- include "perennial.metadata" $id | nindent 2 }}
spec:
  selector: {{- include "perennial.selector" $id | nindent 4 }}
  ports:
    - { name: http, port: 8080, targetPort: http }
{{- end }}
