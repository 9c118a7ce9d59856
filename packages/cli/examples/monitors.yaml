# A monitor template. Save it with `perennial monitor template put erp monitors.yaml`.
name: ERP
product: erp
monitors:
  - id: database
    name: Database
    probe: { how: sql, query: SELECT 1 }
    availability: true
  - id: web
    name: ERP
    probe: { how: http, url: "site:/health" }
    degraded: { slowerThanMs: 2000 }
    dependsOn: [database]
  - id: certificate
    name: Certificate
    probe: { how: certificate, host: site, port: 443 }
    everyMs: 3600000
    degraded: { below: 30 } # days left
    down: { below: 7 }
    level: P3
  - id: nightly-close
    name: Nightly close
    probe: { how: heartbeat, graceMs: 3600000 }
    everyMs: 86400000
