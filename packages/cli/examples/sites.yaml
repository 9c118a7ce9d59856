# 现场登记示例 · Sites as the register takes them
#
#   perennial register import sites sites.yaml --dry-run
#   perennial register import sites sites.yaml
#
# 客户须已登记 · The customers have to be there: perennial register import customers customers.csv (id,name)

# Scripts over SSH. The key is stored once: perennial secret put ACME_SSH <id_ed25519
- id: acme-wuxi
  name: Acme 无锡工厂
  customer: acme
  timeZone: Asia/Shanghai
  ring: general # canary, general, ...: plans take sites by it
  installed: [{ product: erp, version: 8.4.2 }] # upgrades keep it true; left out when this is imported again, it stays as it is
  platforms: [{ name: postgresql, version: "16.3" }]
  # 维护窗口，按现场时间 · By the site's own clock; without a window it is never upgraded by itself
  maintenance:
    weekly: [{ days: [fri, sat], from: "22:00", to: "04:00" }]
  target:
    kind: script
    folder: /srv/erp # scripts run in it, and it keeps the journal of steps
    facts: echo "version=$(cat VERSION)" # what is installed there; also backup=2026-01-05T02:00:00+08:00
    env: { ERP_PORT: "8080", ERP_PASSWORD: "secret:ACME_ERP" } # optional; secrets are blotted out of what scripts print
    ssh:
      host: erp.wuxi.acme.example
      user: erp
      key: secret:ACME_SSH
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIExampleExampleExampleExampleExampleExample # ssh-keyscan HOST, without the host

# Behind a firewall: perennial agent add --id acme-ningbo --site acme-ningbo --folder /srv/erp >agent.json
- id: acme-ningbo
  name: Acme 宁波仓库
  customer: acme
  ring: general
  installed: [{ product: erp, version: 8.4.2 }]
  maintenance:
    weekly: [{ days: [sun], from: "08:00", to: "20:00" }]
  target: { kind: agent, id: acme-ningbo }

# 预演环境 · Where upgrades are rehearsed. Without `ssh` scripts run on the worker's own machine, where its operator
# has opened the folder: PERENNIAL_SITE_FOLDERS=/srv/staging
- id: acme-staging
  name: Acme 预演环境
  customer: acme
  staging: true
  installed: [{ product: erp, version: 8.4.2 }]
  maintenance:
    weekly: [{ days: [mon, tue, wed, thu, fri, sat, sun], from: "00:00", to: "24:00" }]
  target: { kind: script, folder: /srv/staging/erp, facts: 'echo "version=$(cat VERSION)"' }
