# 产品文件示例 · Example of a product file. Every part but `product` is optional.
#
#   perennial product apply product.yaml
#   perennial site test SITE

product: erp # as in releases, and in each site's `installed`
name: ERP

# 备份、恢复和比对的数据 · The data that is backed up, restored and compared
engine: postgresql # or mysql, mariadb
folders: [attachments] # relative to the site's folder, or absolute
volatile: { tables: [sessions] } # written by the ERP itself: backed up, but not compared
# 勘查结果的取舍 · Decide on what `perennial site survey SITE` lists. {db} is the site's own database.
# cover: { databases: ["{db}_0*"], links: [attachments/*], files: [erp.conf] }
# exclude: { accounts: [postgres] }

# 升级命令 · Upgrade commands. They run in bash in the site's folder, and stop at the first error.
# They see DATABASE_URL, PERENNIAL_SITE, PERENNIAL_FROM, PERENNIAL_TO and the `env` of the site's target.
commands:
  version: cat current/VERSION
  stop: systemctl --user stop erp # stop and start must be safe to repeat
  start: systemctl --user start erp # must not return before the ERP is ready
  install: ln -sfn "releases/$PERENNIAL_TO" current # a rollback runs it again, with the old version
  migrate: { run: current/bin/migrate, timeoutMs: 1h } # without `undo`, a rollback restores the snapshot

# 监控 · Monitors. Those of the site's pages are also the upgrade's health checks, unless you add `checks`.
monitors:
  - { id: database, name: Database, probe: { how: sql, query: SELECT 1 }, availability: true }
  - id: web
    name: ERP
    probe: { how: http, url: "site:/login", expectText: 登录 }
    dependsOn: [database]

# 升级前后必须一致 · Results that no release may change
invariants:
  - { id: stock, probe: { how: sql, query: "SELECT lot, sum(quantity) FROM stock GROUP BY lot" } }

# 现场信息采集 · Evidence for P1 and P2 tickets, once the customer has signed it. Logs may hold personal data.
# collectors: { blocking: true, slowStatements: true, disk: true, version: true, logs: [logs/erp-*.log] }

# 巡检项 · Added to the checklist of health checks
checklist:
  - id: failed-jobs
    kind: probe
    probe: { how: sql, query: "SELECT count(*) FROM jobs WHERE state = 'failed'" }
    max: 0

# 恢复演练 · What a recovery drill checks in the restored copy
drill:
  checks:
    - { id: lots, name: Stock exists, query: SELECT count(*) > 0 FROM stock }

# 安全审查 · The ERP's own accounts, for security reviews
security:
  accounts: SELECT login, name FROM users WHERE active

# 仪表板指标 · Dashboard metrics; `perennial bi metrics` lists them all
metrics:
  customer-otif:
    sql: |
      SELECT due_on AS day, CASE WHEN shipped_on <= due_on THEN 1 ELSE 0 END AS numerator, 1 AS denominator
      FROM order_lines WHERE due_on BETWEEN :from AND :to
