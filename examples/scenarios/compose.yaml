# The demo ERP as a project of Docker Compose. Its image has the release; this folder has everything that outlives one.
services:
  erp:
    image: demo-erp:${ERP_VERSION}
    network_mode: host
    # Values come from whoever calls `docker compose`: for an upgrade, from the target of the site.
    environment: [ERP_DATABASE_URL, ERP_PORT]
    volumes: [".:/site"]
    stop_grace_period: 5s
    healthcheck: { test: [CMD, erp, is-started], interval: 1s, timeout: 5s, retries: 30 }
