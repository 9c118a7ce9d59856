# 人工升级方案示例 · Example of an upgrade that people do: Windows, SQL Server, or a site with no connection
#
#   perennial upgrade start upgrade.yaml
#   perennial upgrade task U-1001 --site acme-staging
#
# role: engineer, lead, qa, project-manager, agent, customer or customer-owner.
# timeoutMs: 预留的时间，超时后催办 · The time that the window reserves. A reminder follows it.
# 标题和说明可只写一种语言 · A plain string in `title` or `instruction` serves both languages.

version: 2
name: erp-8.5-manual
release: { product: erp, version: 8.5.0 }
risk: normal
reason: Lots with their expiry
impact: No bookings for about an hour per site
select: { rings: [canary, general] }
rehearsal: { site: acme-staging } # or a production site with `waived: true`, which its owner signs
waves:
  - { name: canary, take: { count: 1 } }
  - { name: the rest, take: { rest: true }, parallel: 1 } # as many sites at once as you have people

recipe:
  version:
    id: version
    title: { zh: 核对版本号, en: Read the version }
    timeoutMs: 5m
    run:
      role: lead
      instruction:
        zh: 打开“帮助 > 关于”，查看版本号。
        en: Open Help > About and read the version.
  backup:
    id: backup
    title: { zh: 备份, en: Back up }
    timeoutMs: 15m
    run:
      role: lead
      instruction:
        zh: 把数据库和附件完整备份到新文件。
        en: Back up the database and the attachments to a new file.
  restoreCheck:
    id: restore-check
    title: { zh: 验证备份, en: Verify the backup }
    timeoutMs: 15m
    run:
      role: lead
      instruction:
        zh: 把备份还原到临时数据库，确认可以打开。
        en: Restore the backup to a temporary database, and check that it opens.
  stop:
    id: stop
    title: { zh: 停止应用, en: Stop the application }
    timeoutMs: 5m
    run:
      role: lead
      instruction:
        zh: 通知用户退出，停止应用、接口和定时任务。
        en: Have users sign out. Stop the application, its interfaces and its jobs.
    undo:
      role: lead
      instruction:
        zh: 启动应用、接口和定时任务。
        en: Start the application, its interfaces and its jobs.
  snapshot:
    id: snapshot
    title: { zh: 停机后备份, en: Back up after the stop }
    timeoutMs: 15m
    run:
      role: lead
      instruction:
        zh: 再次把数据库备份到新文件，并在备注中写明文件名。
        en: Back up the database again to a new file, and note its name.
    undo:
      role: lead
      instruction:
        zh: 重新安装旧版本，并还原停机后、安装前所做的备份。
        en: Install the previous version, and restore the backup from just before the installation.
  apply:
    - id: install # without an `undo`, a rollback uses that of the snapshot
      title: { zh: 安装新版本, en: Install the new version }
      timeoutMs: 20m
      run:
        role: lead
        instruction:
          zh: 运行 Setup.exe 并升级数据库，拍下完成画面。
          en: Run Setup.exe and upgrade the database. Photograph its last screen.
  migrate: []

checks: # before the upgrade, after it, and after a rollback
  - id: login
    title: { zh: 登录检查, en: Sign in }
    probe:
      kind: manual
      timeoutMs: 5m
      role: lead
      instruction:
        zh: 登录系统并打开一张单据。
        en: Sign in and open a document.
regression: [] # like checks, but not before the upgrade
invariants: # the person uploads the result before and after; a difference stops the upgrade
  - id: stock
    title: { zh: 批号库存, en: Stock by lot }
    probe:
      kind: manual
      role: lead
      timeoutMs: 5m
      query: SELECT item, lot, SUM(quantity) AS quantity FROM stock GROUP BY item, lot
