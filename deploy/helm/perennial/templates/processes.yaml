{{- range $name, $port := include "perennial.ports" . | fromYaml }}
{{- $own := get $.Values.processes $name }}
{{- $id := list $ $name }}
{{- $container := include "perennial.server" (list $name $port) | fromYaml }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "perennial.metadata" $id | nindent 2 }}
spec:
  replicas: {{ $own.replicas }}
  strategy:
    rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }
  selector:
    matchLabels: {{- include "perennial.selector" $id | nindent 6 }}
  template:
    metadata: {{- include "perennial.podMetadata" $id | nindent 6 }}
    spec:
      terminationGracePeriodSeconds: 40
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "perennial.selector" $id | nindent 14 }}
      {{- include "perennial.podSpec" (dict "root" $ "component" $name "own" $own "container" $container) | nindent 6 }}
---
apiVersion: v1
kind: Service
metadata: {{- include "perennial.metadata" $id | nindent 2 }}
spec:
  selector: {{- include "perennial.selector" $id | nindent 4 }}
  ports:
    - { name: http, port: {{ $port }}, targetPort: http }
{{- if gt (int $own.replicas) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "perennial.metadata" $id | nindent 2 }}
spec:
  maxUnavailable: 1
  # While MongoDB is down no pod is ready, which must not block a node drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- include "perennial.selector" $id | nindent 6 }}
{{- end }}
{{- end }}

{{/* Takes (list NAME PORT). */}}
{{- define "perennial.server" -}}
args: [serve, {{ first . }}]
ports:
  - { name: http, containerPort: {{ last . }} }
# A process may migrate the store before it listens.
startupProbe:
  httpGet: { path: /healthz, port: http }
  periodSeconds: 5
  timeoutSeconds: 5
  failureThreshold: 120
# /healthz checks no dependency, so an outage of MongoDB or Temporal restarts no pod.
livenessProbe:
  httpGet: { path: /healthz, port: http }
  periodSeconds: 15
  timeoutSeconds: 10
  failureThreshold: 4
readinessProbe:
  httpGet: { path: /readyz, port: http }
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 3
# Keeps serving until the pod has left its Service and open requests have finished.
lifecycle:
  preStop:
    sleep: { seconds: 10 }
{{- end }}
