# Perennial on one server. Run ./configure.sh first; see docs/operate/deployment-compose.md.
name: perennial

x-container: &container
  restart: unless-stopped
  read_only: true
  tmpfs: ["/tmp:mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Docker 29 gives a container 1,024, and MongoDB aborts when it runs out.
  ulimits:
    nofile: 64000
  logging:
    driver: local

x-perennial: &perennial
  <<: *container
  image: ${PERENNIAL_IMAGE:-perennial:0.5.0}
  # The image is in no public registry, so a missing one must fail instead of being looked up there.
  pull_policy: ${PERENNIAL_PULL_POLICY:-never}
  platform: linux/amd64
  env_file:
    - path: settings.env
      required: false
  stop_grace_period: 30s
  mem_limit: 1g
  networks: [services, mongodb]
  depends_on:
    setup:
      condition: service_completed_successfully

x-health: &health
  test:
    - CMD
    - node
    - -e
    - "fetch(`http://127.0.0.1:$${process.env.PORT}/readyz`).then((response) => process.exit(response.ok ? 0: 1))"
  interval: 15s
  timeout: 10s
  start_period: 90s

x-urls: &urls
  CONSOLE_URL: https://${PERENNIAL_DOMAIN:?run ./configure.sh}
  INTAKE_URL: https://${PERENNIAL_DOMAIN}
  NOTIFICATION_URL: https://${PERENNIAL_DOMAIN}
  REPORTING_URL: https://${PERENNIAL_DOMAIN}
  TEMPORAL_UI_URL: https://${PERENNIAL_DOMAIN}:8443

x-store: &store
  MONGODB_URI: mongodb://perennial:${MONGODB_PASSWORD:?run ./configure.sh}@mongodb:27017/perennial?replicaSet=perennial

x-key: &key
  PERENNIAL_MASTER_KEY: ${PERENNIAL_MASTER_KEY:?run ./configure.sh}

x-proxy-secret: &proxy-secret
  PROXY_SECRET: ${PROXY_SECRET:?run ./configure.sh}

x-workflows: &workflows
  TEMPORAL_ADDRESS: temporal:7233
  TEMPORAL_NAMESPACE: perennial
  AUDIT_ANCHORS: /var/lib/perennial/anchors
  AUDIT_SEALER: worker

# An .env from before staging has no STAGING_PASSWORD.
x-staging: &staging
  PERENNIAL_STAGING_URL: postgres://perennial:${STAGING_PASSWORD:-${POSTGRES_PASSWORD}}@staging:5432/postgres

x-workflow-process: &workflow-process
  <<: *perennial
  healthcheck: *health
  networks: [services, mongodb, temporal]
  volumes: ["anchors:/var/lib/perennial/anchors"]

services:
  proxy:
    <<: *container
    image: ${IMAGE_REGISTRY:-docker.io}/library/caddy:2.11.2
    # DAC_OVERRIDE lets it read a private key in ./tls that belongs to you.
    cap_add: [NET_BIND_SERVICE, DAC_OVERRIDE]
    ports: ["80:80", "443:443", "8443:8443"]
    environment:
      PERENNIAL_DOMAIN: ${PERENNIAL_DOMAIN}
      PERENNIAL_TLS: ${PERENNIAL_TLS:?run ./configure.sh}
      CONSOLE_UPSTREAM: console:4000
      TEMPORAL_UI_UPSTREAM: temporal-ui:8080
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - ./tls:/tls:ro
      - proxy-data:/data
      - proxy-config:/config
    networks: [edge, temporal-ui]
    mem_limit: 256m

  console:
    <<: *perennial
    command: [serve, console]
    healthcheck: *health
    environment:
      <<: [*urls, *proxy-secret]
      PORT: 4000
      TRUSTED_PROXIES: ${EDGE_SUBNET:-172.30.240.0/28}
      INTAKE_INTERNAL_URL: http://intake:4100
      NOTIFICATION_INTERNAL_URL: http://notification:4200
      REPORTING_INTERNAL_URL: http://reporting:4300
    networks: [edge, services]
    mem_limit: 512m

  intake:
    <<: *workflow-process
    command: [serve, intake]
    environment:
      <<: [*urls, *store, *key, *proxy-secret, *workflows]
      PORT: 4100
      AUTH_SECRET: ${AUTH_SECRET:?run ./configure.sh}
    mem_limit: 1536m

  notification:
    <<: *perennial
    command: [serve, notification]
    healthcheck: *health
    environment:
      <<: [*urls, *store, *key, *proxy-secret]
      PORT: 4200
      SMTP_URL: ${SMTP_URL:?set SMTP_URL in .env}
      MAIL_FROM: ${MAIL_FROM:?set MAIL_FROM in .env}

  reporting:
    <<: *perennial
    command: [serve, reporting]
    healthcheck: *health
    environment:
      <<: [*urls, *store, *proxy-secret]
      PORT: 4300
    mem_limit: 1536m

  worker:
    <<: *workflow-process
    command: [serve, worker]
    environment:
      <<: [*urls, *store, *key, *workflows, *staging]
      PORT: 4400
      # Its first interface may be on the staging network, which intake cannot reach.
      WORKER_INTERNAL_URL: http://worker:4400
    networks: [services, mongodb, temporal, staging]
    # Uploaded source files are read from /tmp, so that is on disk instead of in memory.
    tmpfs: []
    volumes: ["anchors:/var/lib/perennial/anchors", "/tmp"]
    mem_limit: 2g

  copy-worker:
    <<: *workflow-process
    command: [serve, copy-worker]
    environment:
      <<: [*urls, *store, *key, *workflows, *staging]
      PORT: 4401
      WORKER_INTERNAL_URL: http://copy-worker:4401
    networks: [services, mongodb, temporal, staging]
    # Profiling a large table spills its keys to /tmp, so that is on disk instead of in memory.
    tmpfs: []
    volumes: ["anchors:/var/lib/perennial/anchors", "/tmp"]

  setup:
    <<: *perennial
    command: [setup]
    restart: "no"
    environment:
      <<: [*store, *key, *workflows]
    networks: [services, mongodb, temporal]
    volumes: ["anchors:/var/lib/perennial/anchors"]
    depends_on:
      mongodb-setup:
        condition: service_completed_successfully
      temporal:
        condition: service_healthy

  # docker compose run --rm cli doctor
  cli:
    <<: *perennial
    profiles: [tools]
    command: [--help]
    restart: "no"
    environment:
      <<: [*urls, *store, *key, *workflows]
      AUTH_SECRET: ${AUTH_SECRET}
      SMTP_URL: ${SMTP_URL}
      PERENNIAL_INTAKE: http://intake:4100
      PERENNIAL_NOTIFICATION: http://notification:4200
      PERENNIAL_REPORTING: http://reporting:4300
    networks: [services, mongodb, temporal]
    volumes:
      - anchors:/var/lib/perennial/anchors
      - ${BACKUP_FOLDER:-backups}:/var/lib/perennial/backups
    depends_on: {}

  mongodb:
    <<: *container
    image: ${IMAGE_REGISTRY:-docker.io}/library/mongo:${MONGODB_VERSION:-8.3.11}
    user: mongodb
    hostname: mongodb
    entrypoint: [sh, /scripts/start.sh]
    command: [--dbpath, /data/db, --bind_ip_all, --wiredTigerCacheSizeGB, "${MONGODB_CACHE_GB:-1}"]
    environment:
      MONGODB_SNAPSHOT_WINDOW_S: ${MONGODB_SNAPSHOT_WINDOW_S:-}
      MONGODB_REPLICA_KEY: ${MONGODB_REPLICA_KEY:?run ./configure.sh}
    volumes: ["./mongodb:/scripts:ro", "mongodb:/data/db"]
    healthcheck:
      test: [CMD, bash, -c, ": </dev/tcp/127.0.0.1/27017"]
      interval: 10s
      start_period: 120s
    networks: [mongodb]
    stop_grace_period: 60s

  mongodb-setup:
    <<: *container
    image: ${IMAGE_REGISTRY:-docker.io}/library/mongo:${MONGODB_VERSION:-8.3.11}
    user: mongodb
    restart: "no"
    # Before its first user exists, MongoDB accepts commands from localhost only.
    network_mode: service:mongodb
    entrypoint: [mongosh, --quiet, --norc]
    command: ["mongodb://127.0.0.1:27017/admin?directConnection=true", --file, /scripts/setup.js]
    environment:
      HOME: /tmp
      MONGODB_MEMBER: mongodb:27017
      MONGODB_PASSWORD: ${MONGODB_PASSWORD}
      MONGODB_ROOT_PASSWORD: ${MONGODB_ROOT_PASSWORD:?run ./configure.sh}
    volumes: ["./mongodb:/scripts:ro"]
    depends_on:
      mongodb:
        condition: service_healthy

  postgres:
    <<: *container
    image: ${IMAGE_REGISTRY:-docker.io}/library/postgres:18.6
    user: postgres
    tmpfs: ["/tmp:mode=1777", "/var/run/postgresql:mode=1777"]
    shm_size: 256m
    environment:
      POSTGRES_USER: temporal
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?run ./configure.sh}
    volumes: ["postgres:/var/lib/postgresql"]
    healthcheck:
      # Over TCP, because the temporary server of the first start listens on its socket only.
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, temporal]
      interval: 10s
      start_period: 120s
    networks: [postgres]
    stop_grace_period: 60s

  # Holds migrations' staged data. It is apart from Temporal's server because it runs the SQL of plans.
  staging:
    <<: *container
    image: ${IMAGE_REGISTRY:-docker.io}/library/postgres:18.6
    user: postgres
    # An error can quote a customer's values, which must not outlast the run in a log.
    command: [postgres, -c, max_connections=200, -c, log_min_messages=log]
    tmpfs: ["/tmp:mode=1777", "/var/run/postgresql:mode=1777"]
    shm_size: 256m
    environment:
      POSTGRES_USER: perennial
      POSTGRES_PASSWORD: ${STAGING_PASSWORD:-${POSTGRES_PASSWORD}}
    volumes: ["staging:/var/lib/postgresql"]
    healthcheck:
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, perennial]
      interval: 10s
      start_period: 120s
    networks: [staging]
    stop_grace_period: 60s

  temporal-schema:
    <<: *container
    image: ${IMAGE_REGISTRY:-docker.io}/temporalio/admin-tools:1.32.0
    restart: "no"
    command: [sh, /scripts/schema.sh]
    environment:
      SQL_PLUGIN: postgres12
      SQL_HOST: postgres
      SQL_PORT: 5432
      SQL_USER: temporal
      SQL_PASSWORD: ${POSTGRES_PASSWORD}
    volumes: ["./temporal:/scripts:ro"]
    networks: [postgres]
    depends_on:
      postgres:
        condition: service_healthy

  temporal:
    <<: *container
    image: ${IMAGE_REGISTRY:-docker.io}/temporalio/server:1.32.0
    environment:
      DB: postgres12
      POSTGRES_SEEDS: postgres
      DB_PORT: 5432
      POSTGRES_USER: temporal
      POSTGRES_PWD: ${POSTGRES_PASSWORD}
      # Cannot be changed after the first start.
      NUM_HISTORY_SHARDS: 16
      BIND_ON_IP: 0.0.0.0
      # All four services are in this container, whose other addresses change when it is recreated.
      TEMPORAL_BROADCAST_ADDRESS: 127.0.0.1
      DYNAMIC_CONFIG_FILE_PATH: /scripts/dynamic-config.yaml
      TEMPORAL_ALLOW_NO_AUTH: "true"
      LOG_LEVEL: warn
    volumes: ["./temporal:/scripts:ro"]
    healthcheck:
      test: [CMD, nc, -z, 127.0.0.1, "7233"]
      interval: 10s
      start_period: 120s
    networks: [temporal, postgres]
    stop_grace_period: 30s
    depends_on:
      temporal-schema:
        condition: service_completed_successfully

  # Publishes no port: the proxy admits only staff who are signed in to Perennial.
  temporal-ui:
    <<: *container
    image: ${IMAGE_REGISTRY:-docker.io}/temporalio/ui:2.54.1
    environment:
      TEMPORAL_ADDRESS: temporal:7233
      TEMPORAL_DEFAULT_NAMESPACE: perennial
      TEMPORAL_DISABLE_WRITE_ACTIONS: "true"
      TEMPORAL_CORS_ORIGINS: https://${PERENNIAL_DOMAIN}:8443
      TEMPORAL_CODEC_ENDPOINT: https://${PERENNIAL_DOMAIN}/codec
      TEMPORAL_CODEC_INCLUDE_CREDENTIALS: "true"
      TEMPORAL_DISABLE_NEWS_FETCH: "true"
      # Its access log would contain decrypted text, from /render?content=...
      TEMPORAL_HIDE_LOGS: "true"
    networks: [temporal-ui, temporal]
    mem_limit: 256m
    depends_on:
      temporal:
        condition: service_healthy

networks:
  edge:
    ipam:
      config:
        - subnet: ${EDGE_SUBNET:-172.30.240.0/28}
  services:
  mongodb:
    internal: true
  postgres:
    internal: true
  staging:
    internal: true
  temporal:
    internal: true
  temporal-ui:
    internal: true

volumes:
  anchors:
  backups:
  mongodb:
  postgres:
  proxy-config:
  proxy-data:
  staging:
