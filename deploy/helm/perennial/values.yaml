# See docs/operate/deployment-kubernetes.md. Required: image.repository, host, existingSecret, mailFrom, temporal.address
# and networkPolicy.ingressFrom.

image:
  # Where you pushed the image of deploy/image/Dockerfile.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Public host name. The console and the API are at https://HOST.
host: ""

# Name of a Secret with the keys MONGODB_URI, AUDIT_ANCHORS_URI, PERENNIAL_MASTER_KEY, AUTH_SECRET, PROXY_SECRET and
# SMTP_URL, and optionally TEMPORAL_API_KEY, PERENNIAL_STAGING_URL, DEAD_MANS_SWITCH_URL and OTEL_EXPORTER_OTLP_HEADERS.
# Each process gets only the keys that it reads.
existingSecret: ""

# Sender of all mails.
mailFrom: ""

# Addresses or networks of the ingress controller's pods. Without them, all users share one sign-in rate limit.
trustedProxies: []

# Further settings of all processes, from docs/operate/configuration.md. No secrets: see processes.NAME.envFrom.
env: {}

temporal:
  address: ""
  namespace: perennial
  tls:
    enabled: false
    serverName: ""
    # Name of a Secret with ca.crt, if a private CA signed the server's certificate.
    caSecret: ""
    # Name of a Secret with tls.crt and tls.key, for mutual TLS.
    clientSecret: ""

# Each process also takes env, envFrom, volumes and volumeMounts. tmpSize limits its /tmp.
processes:
  console:
    replicas: 2
    tmpSize: 256Mi
    resources:
      requests: { cpu: 50m, memory: 128Mi }
      limits: { memory: 512Mi }
  intake:
    replicas: 2
    tmpSize: 1Gi
    resources:
      requests: { cpu: 250m, memory: 512Mi }
      limits: { memory: 1536Mi }
  notification:
    replicas: 2
    tmpSize: 256Mi
    resources:
      requests: { cpu: 50m, memory: 320Mi }
      limits: { memory: 1Gi }
  reporting:
    replicas: 2
    tmpSize: 1Gi
    resources:
      requests: { cpu: 100m, memory: 512Mi }
      limits: { memory: 1536Mi }
  worker:
    replicas: 2
    # Uploaded source files are read from /tmp.
    tmpSize: 10Gi
    resources:
      # The memory request sets WORKER_CACHED_WORKFLOWS: 5 for each MiB above 368, so 2,000 here.
      requests: { cpu: 250m, memory: 768Mi }
      limits: { memory: 2Gi }
  copy-worker:
    replicas: 1
    # Profiling a large table spills its keys to /tmp.
    tmpSize: 10Gi
    resources:
      requests: { cpu: 250m, memory: 512Mi }
      limits: { memory: 1Gi }

# Of all pods.
podAnnotations: {}
nodeSelector: {}
tolerations: []
volumes: []
volumeMounts: []
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }

ingress:
  enabled: true
  className: ""
  annotations: {}
  # Name of the TLS Secret for host, and for temporalUi.host. Empty: the controller's default certificate.
  tlsSecret: ""

networkPolicy:
  enabled: true
  # Required: the peers that may reach the console and Temporal UI, usually your ingress controller.
  # ingressFrom:
  #   - namespaceSelector:
  #       matchLabels: { kubernetes.io/metadata.name: traefik }
  # Peers that may scrape /metrics. It shares its port with the API.
  metricsFrom:
    - namespaceSelector:
        matchLabels: { kubernetes.io/metadata.name: monitoring }
  # Egress rules besides DNS. They must cover MongoDB, Temporal, mail and customers' sites. The console gets them only
  # if it exports traces. The exceptions are the clouds' metadata addresses.
  egress:
    - to:
        - namespaceSelector: {}
        - ipBlock: { cidr: 0.0.0.0/0, except: [169.254.0.0/16, 100.100.100.200/32] }

# Runs `perennial setup` before each install and upgrade.
setup:
  enabled: true
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }

backup:
  enabled: true
  schedule: "0 2 * * *"
  timeZone: Asia/Shanghai
  # Older backups are deleted after a successful one.
  keepDays: 30
  existingClaim: ""
  storageClass: ""
  accessMode: ReadWriteOnce
  size: 50Gi
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }

temporalUi:
  # URL of a Temporal UI that you run yourself, if enabled is false.
  url: ""
  # Runs a read-only Temporal UI behind your OpenID Connect provider.
  enabled: false
  image: temporalio/ui:2.54.1
  # Must be under the same registrable domain as host.
  host: ""
  oidc:
    providerUrl: ""
    clientId: ""
    # Name of a Secret with the key TEMPORAL_AUTH_CLIENT_SECRET.
    existingSecret: ""
  resources:
    requests: { cpu: 20m, memory: 64Mi }
    limits: { memory: 256Mi }
