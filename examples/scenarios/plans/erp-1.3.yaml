# The demo ERP from 1.0 to 1.3. Every step can be taken back; `./erp` is the ERP's own tool in a site's folder.
version: 2
name: erp-1.3
release: { product: demo-erp, version: 1.3.0 }
risk: normal
reason: Lots with their expiry, shelves of their own, and totals the database keeps by itself
impact: No bookings for about a minute per site
select: { sites: [demo-1, demo-2, demo-3, demo-4, demo-5] }
rehearsal: { site: demo-staging }
waves:
  - { name: canary, take: { count: 1 } }
  - { name: first half, take: { count: 2 }, maxFailed: 1 }
  - { name: the rest, take: { rest: true }, maxFailed: 1 }

recipe:
  backup:
    id: backup
    title: { zh: 备份数据库, en: Back up the database }
    run: ./erp backup
    timeoutMs: 60000
  restoreCheck:
    id: restore-check
    title: { zh: 在临时数据库中验证备份可恢复, en: Restore the backup into a scratch database and compare }
    run: ./erp check-restore
    timeoutMs: 60000
  drain:
    id: maintenance
    title: { zh: 进入维护模式，等待在途业务完成, en: "Maintenance mode, once no booking is under way" }
    run: ./erp close
    check: ./erp is-closed
    undo: ./erp open
    timeoutMs: 60000
  snapshot:
    id: snapshot
    title: { zh: 数据库快照, en: Snapshot of the database }
    run: ./erp snapshot
    check: ./erp has-snapshot
    undo: ./erp restore-snapshot
    timeoutMs: 60000
  apply:
    - id: install
      title: { zh: 停止服务并安装新版本, en: Stop the server and install the release }
      run: ./erp stop && ./erp install "$PERENNIAL_TO"
      check: ./erp is-installed "$PERENNIAL_TO"
      undo: ./erp stop && ./erp install "$PERENNIAL_FROM" && ./erp start
      timeoutMs: 60000
  migrate:
    - id: schema
      title: { zh: 升级数据库结构, en: Migrate the schema }
      run: ./erp migrate "$PERENNIAL_TO"
      check: ./erp is-migrated "$PERENNIAL_TO"
      # As it was where nobody has written since the snapshot, else version by version: what users wrote stays.
      undo: ./erp migrate-back "$PERENNIAL_FROM"
      timeoutMs: 60000
    - id: start
      title: { zh: 启动新版本, en: Start the new version }
      run: ./erp start
      check: ./erp is-started
      undo: ./erp stop
      timeoutMs: 60000

checks:
  - id: answers
    title: { zh: 系统应答, en: The system answers }
    probe: { kind: http, path: /health }
    count: 3
    intervalMs: 100

regression:
  - id: functions
    title: { zh: 回归测试包, en: Regression pack of the release }
    probe: { kind: command, run: ./erp regression }
    expect: { equals: passed }

invariants:
  - id: stock
    title: { zh: 各批次库存, en: Stock of every lot }
    probe:
      kind: sql
      query: SELECT md5(string_agg(concat_ws(' ', item_no, lot, qty), ',' ORDER BY item_no, lot, qty)) FROM stock
  - id: movements
    title: { zh: 出入库记录, en: "Movements, every one" }
    probe:
      kind: sql
      query: SELECT concat_ws(' ', count(*), sum(qty), md5(string_agg(id::text, ',' ORDER BY id))) FROM movement
  - id: prices
    title: { zh: 物料与价格, en: Items and their prices }
    probe:
      kind: sql
      query: SELECT md5(string_agg(concat_ws(' ', item_no, name, unit, price), ',' ORDER BY item_no)) FROM item
