# 站点导入示例 · Example of sites to import
#
#   perennial register import sites sites.yaml --dry-run
#   perennial register import sites sites.yaml
#
# 须先导入客户 · Import the customers first: perennial register import customers customers.csv (id,name)

# Runs scripts over SSH. Store the key first: perennial secret put ACME_SSH <id_ed25519
- id: acme-wuxi
  name: Acme 无锡工厂
  customer: acme
  timeZone: Asia/Shanghai
  ring: general # canary, general, ...: plans select sites by ring
  installed: [{ product: erp, version: 8.4.2 }] # upgrades update it; a later import without this field leaves it unchanged
  platforms: [{ name: postgresql, version: "16.3" }]
  # 维护窗口，按站点时区 · Maintenance windows in the site's time zone; without one, the site is never upgraded automatically
  maintenance:
    weekly: [{ days: [fri, sat], from: "22:00", to: "04:00" }]
  target:
    kind: script
    folder: /srv/erp # working folder of the scripts; also holds the journal of steps
    facts: echo "version=$(cat VERSION)" # prints the installed version, and optionally backup=2026-01-05T02:00:00+08:00
    env: { ERP_PORT: "8080", ERP_PASSWORD: "secret:ACME_ERP" } # optional; secrets are masked in the scripts' output
    ssh:
      host: erp.wuxi.acme.example
      user: erp
      key: secret:ACME_SSH
      hostKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIExampleExampleExampleExampleExampleExample # from ssh-keyscan HOST, without the host name

# Behind a firewall: perennial agent add --id acme-ningbo --site acme-ningbo --folder /srv/erp >agent.json
- id: acme-ningbo
  name: Acme 宁波仓库
  customer: acme
  ring: general
  installed: [{ product: erp, version: 8.4.2 }]
  maintenance:
    weekly: [{ days: [sun], from: "08:00", to: "20:00" }]
  target: { kind: agent, id: acme-ningbo }

# 演练环境 · The site for rehearsals. Without `ssh`, scripts run on the worker's own machine, whose operator
# must allow the folder: PERENNIAL_SITE_FOLDERS=/srv/staging
- id: acme-staging
  name: Acme 预演环境
  customer: acme
  staging: true
  installed: [{ product: erp, version: 8.4.2 }]
  maintenance:
    weekly: [{ days: [mon, tue, wed, thu, fri, sat, sun], from: "00:00", to: "24:00" }]
  target: { kind: script, folder: /srv/staging/erp, facts: 'echo "version=$(cat VERSION)"' }
