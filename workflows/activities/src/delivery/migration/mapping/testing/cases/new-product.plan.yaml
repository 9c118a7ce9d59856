version: 1
name: new-product
site: acme-shanghai
source: { kind: mysql, connection: secret:OLD, timeZone: Asia/Shanghai }
target: { kind: postgres, connection: secret:NEW }
tables:
  - name: customers
    from: t_customer
    to: partner
    columns:
      - { to: code, value: { concat: [{ constant: C }, { from: fid }] } }
      - { to: name, value: { from: fname } }
  - name: item
    from: t_item
    merge: [{ table: t_item_reg, on: [fid] }]
    to: item
    columns:
      - { to: id, value: { from: fid } }
      - { to: name, value: { from: fname } }
      - { to: unit, value: { lookup: { table: t_unit, key: [{ from: funit }], value: fname } } }
      - { to: state, value: { codes: { of: { from: fstate }, map: { A: active, D: retired } } } }
      - { to: certificate, value: { from: t_item_reg.fcert } }
  - name: orders
    from: t_sale
    to: sales_order
    mergeOn: ["no"]
    delta: { by: none }
    columns:
      - { to: "no", value: { from: fbill } }
      - { to: partner, value: { concat: [{ constant: C }, { from: fcust }] } }
  - name: lines
    from: t_sale
    to: sales_line
    columns:
      - { to: id, value: { from: fid } }
      - { to: order_no, value: { from: fbill } }
      - { to: item_id, value: { from: fitem } }
      - { to: qty, value: { from: fqty } }
  - name: stock
    from: v_stock
    to: opening_stock
    key: [fitem, flot]
    delta: { by: none }
    columns:
      - { to: item_id, value: { from: fitem } }
      - { to: lot, value: { from: flot } }
      - { to: qty, value: { from: fqty } }
exclude:
  - { reason: Carried as opening balances, tables: [t_move] }
verify:
  level: L2
  invariants:
    - {
        id: stock,
        title: { zh: 库存合计, en: Stock total },
        source: SELECT sum(fqty) FROM t_move,
        target: SELECT sum(qty) FROM opening_stock,
      }
rehearsals: { count: 1 }
approvals: { load: change, goNoGo: two-of-three, waive: change, rollbackLate: two-of-three }
cutover:
  checklist: [{ id: backup, title: Backup taken }]
  countdownMs: 1s
  freezeMs: 2h
  flip: { alias: new-product }
  smoke: [{ id: rows, sql: SELECT count(*) FROM item }]
rollback: { strategy: truncate }
