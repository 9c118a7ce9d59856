# Moves the demo's ERP of 2009 (SQL_ASCII PostgreSQL holding GBK) to the new one. Every rule has an id: it stands in the
# quarantine and in the report. Names on the left of `to` lines are the new system's, those after `from` the old one's.
version: 3
name: erp-2009-to-new
site: acme-suzhou

# What the customer has asked for, each with the tables and invariants that show it. One that names nothing is for people to judge.
requirements:
  - id: traceability
    title:
      {
        zh: 任一批号、序列号可正反向追溯，与旧系统一致,
        en: "Every lot and serial number can be traced both ways, as in the old system",
      }
    tables: [lot, serial, lot_use, delivery_line]
    invariants: [lot-trace-forward, lot-trace-backward, serial-one-live-location]
  - id: stock
    title: { zh: 库存台账与结存相符, en: "The stock ledger adds up to the balance" }
    tables: [stock_ledger, stock_balance]
    invariants: [stock-ledger-equals-balance]
  - id: device-identifiers
    title: { zh: UDI 数据完整且校验位正确, en: "UDI data is complete, with right check digits" }
    tables: [udi]
    invariants: [udi-check-digit]
  - id: books
    title: { zh: 历史凭证全部迁移且借贷平衡, en: "All vouchers are there, and each is balanced" }
    tables: [account, voucher, voucher_entry]
    invariants: [voucher-balanced]
  - id: quality-records
    title: { zh: 检验记录与附件可查, en: "Inspections and their attachments can be read" }
    tables: [inspection, attachment]
    invariants: [attachment-hash]
  - id: users-trained
    title: { zh: 仓库与质量人员已接受新系统培训, en: "Warehouse and quality staff know the new system" }

source:
  {
    kind: postgres,
    connection: env:DEMO_ERP_LEGACY,
    schema: public,
    encoding: gb18030,
    timeZone: Asia/Shanghai,
  }
target: { kind: postgres, connection: env:DEMO_ERP_NEW, schema: public }

chunk: { rows: 5000, targetMs: 1500, lanes: 2 }
throttle: { maxSourceSessions: 4, maxLagMs: 10000 }

# In the order of the new schema's foreign keys.
tables:
  # Wall-clock times of China, summer time of 1986 to 1991 included.
  - name: app_user
    from: sys_user
    to: app_user
    columns:
      - { to: id, value: { from: uid } }
      - { to: login, value: { from: login } }
      - { to: name, value: { from: name } }
      - to: department
        value: { from: dept }
        rules:
          - { id: app_user.department.none, action: fix, default: 未分配 }
      - {
          to: enabled,
          value: { codes: { of: { from: enabled }, map: { "Y": "t", "N": "f" }, else: reject } },
        }
      - {
          to: created_at,
          value: { date: { of: { from: created }, format: "YYYY-MM-DD HH:mm:ss", zone: Asia/Shanghai } },
        }
  # char(8) comes padded.
  - name: unit
    from: base_unit
    to: unit
    columns:
      - { to: code, value: { replace: { in: { from: code }, pattern: " +$", with: "" } } }
      - { to: name, value: { from: name } }
      - { to: base_code, value: { replace: { in: { from: base }, pattern: " +$", with: "" } } }
      - { to: ratio, value: { from: ratio } }
  # Numbers that differ in case or spaces only are one item: the first is kept, the others are held back.
  - name: item
    from: base_item
    to: item
    columns:
      - to: item_no
        value: { from: item_no }
        rules:
          - { id: item.item_no.trim, action: fix, fix: trim }
          - { id: item.item_no.upper, action: fix, fix: upper }
      - to: name
        value: { from: name }
        rules:
          - { id: item.name.undouble, action: fix, fix: undouble-encoding }
          - { id: item.name.trim, action: fix, fix: trim }
      - { to: specification, value: { from: spec } }
      - to: model
        value: { from: model }
        rules:
          - { id: item.model.half-width, action: fix, fix: half-width }
      - {
          to: risk_class,
          value:
            { codes: { of: { from: class }, map: { "-": "0", "Ⅰ": "1", "Ⅱ": "2", "Ⅲ": "3" }, else: reject } },
        }
      - { to: unit_code, value: { replace: { in: { from: unit }, pattern: " +$", with: "" } } }
      - { to: registration_no, value: { from: reg_cert } }
      - { to: standard, value: { from: standard } }
      - { to: udi_di, value: { from: udi_di } }
      - { to: shelf_life_days, value: { from: shelf_days } }
      - { to: price, value: { from: price } }
      - { to: flags, value: { from: flags } }
      - {
          to: enabled,
          value: { codes: { of: { from: enabled }, map: { "Y": "t", "N": "f" }, else: reject } },
        }
      - to: created_on
        value: { from: created }
        rules:
          - { id: item.created_on.zero, action: fix, fix: null-if-zero-date }
          - {
              id: item.created_on.date,
              action: reject,
              unless: { any: [{ "null": { from: $value } }, { check: iso-date, value: { from: $value } }] },
            }
      - to: remark
        value: { from: remark }
        rules:
          - { id: item.remark.control, action: fix, fix: strip-control }
  - name: warehouse
    from: base_wh
    to: warehouse
    columns:
      - { to: code, value: { from: wh_code } }
      - { to: name, value: { from: name } }
      - {
          to: kind,
          value:
            {
              codes:
                {
                  of: { from: kind },
                  map: { "R": raw, "F": finished, "C": cold, "Q": quarantine },
                  else: reject,
                },
            },
        }
  - name: location
    from: base_loc
    to: location
    columns:
      - { to: code, value: { from: loc_code } }
      - { to: warehouse_code, value: { from: wh_code } }
      - { to: zone, value: { from: zone } }
      - {
          to: enabled,
          value: { codes: { of: { from: enabled }, map: { "Y": "t", "N": "f" }, else: reject } },
        }
  # The table has no key: it is read by row address.
  - name: supplier
    from: base_supplier
    to: supplier
    columns:
      - to: supplier_no
        value: { from: sup_no }
        rules:
          - { id: supplier.supplier_no.trim, action: fix, fix: trim }
      - to: name
        value: { from: name }
        rules:
          - { id: supplier.name.trim, action: fix, fix: trim }
      - to: credit_code
        value: { from: uscc }
        rules:
          - {
              id: supplier.credit_code.check,
              action: warn,
              unless: { any: [{ "null": { from: uscc } }, { check: uscc, value: { from: uscc } }] },
            }
      - { to: licence_no, value: { from: licence } }
      - to: licence_until
        value: { from: lic_until }
        rules:
          - { id: supplier.licence_until.zero, action: fix, fix: null-if-zero-date }
          - {
              id: supplier.licence_until.date,
              action: reject,
              unless: { any: [{ "null": { from: $value } }, { check: iso-date, value: { from: $value } }] },
            }
      - { to: contact, value: { from: contact } }
      - to: phone
        value: { from: phone }
        rules:
          - { id: supplier.phone.half-width, action: fix, fix: half-width }
  - name: customer
    from: base_customer
    to: customer
    columns:
      - to: customer_no
        value: { from: cus_no }
        rules:
          - { id: customer.customer_no.trim, action: fix, fix: trim }
          - { id: customer.customer_no.upper, action: fix, fix: upper }
      - to: name
        value: { from: name }
        rules:
          - { id: customer.name.undouble, action: fix, fix: undouble-encoding }
          - { id: customer.name.trim, action: fix, fix: trim }
          - {
              id: customer.name.length,
              action: reject,
              unless: { matches: { value: { from: $value }, pattern: "^.{1,100}$" } },
            }
      - {
          to: kind,
          value:
            {
              codes:
                {
                  of: { from: kind },
                  map: { "H": hospital, "D": distributor, "L": laboratory },
                  else: reject,
                },
            },
        }
      - to: credit_code
        value: { from: uscc }
        rules:
          - {
              id: customer.credit_code.check,
              action: warn,
              unless: { any: [{ "null": { from: uscc } }, { check: uscc, value: { from: uscc } }] },
            }
      - { to: contact, value: { from: contact } }
      - to: phone
        value: { from: phone }
        rules:
          - { id: customer.phone.half-width, action: fix, fix: half-width }
      - { to: region, value: { from: region } }
  - name: lot
    from: stk_lot
    to: lot
    columns:
      - { to: item_no, value: { from: item_no } }
      - { to: lot_no, value: { from: lot_no } }
      - to: made_on
        value: { from: made }
        rules:
          - {
              id: lot.made_on.real,
              action: reject,
              unless: { not: { matches: { value: { from: made }, pattern: "^0000" } } },
            }
      - to: expires_on
        value: { from: expires }
        rules:
          - {
              id: lot.expires_on.real,
              action: reject,
              unless: { not: { matches: { value: { from: expires }, pattern: "^0000" } } },
            }
      - { to: supplier_no, value: { from: sup_no } }
      - {
          to: status,
          value:
            {
              codes:
                { of: { from: status }, map: { "R": released, "B": blocked, "C": recalled }, else: reject },
            },
        }
  - name: serial
    from: stk_serial
    to: serial
    columns:
      - { to: serial_no, value: { from: serial_no } }
      - { to: item_no, value: { from: item_no } }
      - { to: lot_no, value: { from: lot_no } }
      - {
          to: status,
          value:
            { codes: { of: { from: status }, map: { "K": stock, "S": sold, "X": scrapped }, else: reject } },
        }
      - to: fingerprint
        value: { from: fingerprint }
        rules:
          - { id: serial.fingerprint.padding, action: fix, fix: trim-padding }
  - name: serial_location
    from: stk_serial_loc
    to: serial_location
    columns:
      - { to: id, value: { from: id } }
      - { to: serial_no, value: { from: serial_no } }
      - { to: location_code, value: { from: loc_code } }
      - { to: since, value: { date: { of: { from: since }, format: YYYY-MM-DD } } }
      - { to: until, value: { date: { of: { from: until }, format: YYYY-MM-DD } } }
  - name: udi
    from: udi_di
    to: udi
    columns:
      - to: di
        value: { from: di }
        rules:
          - { id: udi.di.gs1, action: reject, unless: { check: gs1, value: { from: di } } }
      - { to: item_no, value: { from: item_no } }
      - { to: packaging_level, value: { from: level } }
      - { to: issuer, value: { from: issuer } }
      - { to: issued_on, value: { date: { of: { from: issued }, format: YYYY-MM-DD } } }
  # Ids begin above 2^53; bigint holds them, a JavaScript number would not.
  - name: stock_ledger
    from: stk_ledger
    to: stock_ledger
    columns:
      - to: id
        value: { from: id }
        rules:
          - {
              id: stock_ledger.id.range,
              action: reject,
              unless: { matches: { value: { from: $value }, pattern: "^[0-9]{1,18}$" } },
            }
      - { to: item_no, value: { from: item_no } }
      - { to: lot_no, value: { from: lot_no } }
      - { to: location_code, value: { from: loc_code } }
      - { to: direction, value: { codes: { of: { from: dir }, map: { "I": in, "O": out }, else: reject } } }
      - { to: quantity, value: { from: qty } }
      - {
          to: document_kind,
          value: { codes: { of: { from: doc_kind }, map: { "PR": receipt, "SD": delivery }, else: reject } },
        }
      - { to: document_no, value: { from: doc_no } }
      - {
          to: occurred_at,
          value: { date: { of: { from: at }, format: "YYYY-MM-DD HH:mm:ss", zone: Asia/Shanghai } },
        }
      - { to: user_id, value: { from: uid } }
  - name: stock_balance
    from: stk_balance
    to: stock_balance
    columns:
      - { to: item_no, value: { from: item_no } }
      - { to: lot_no, value: { from: lot_no } }
      - { to: location_code, value: { from: loc_code } }
      - to: quantity
        value: { from: qty }
        rules:
          - {
              id: stock_balance.quantity.negative,
              action: warn,
              unless: { not: { matches: { value: { from: qty }, pattern: "^-" } } },
            }
      - { to: counted_on, value: { date: { of: { from: counted }, format: YYYY-MM-DD } } }
  - name: receipt
    from: pur_receipt
    to: receipt
    columns:
      - { to: receipt_no, value: { from: rcv_no } }
      - { to: supplier_no, value: { from: sup_no } }
      - { to: warehouse_code, value: { from: wh_code } }
      - { to: received_on, value: { date: { of: { from: day }, format: YYYY-MM-DD } } }
      - {
          to: state,
          value:
            { codes: { of: { from: state }, map: { "0": draft, "1": posted, "9": void }, else: reject } },
        }
      - { to: user_id, value: { from: uid } }
      - { to: remark, value: { from: remark } }
  # The old system never wrote down the unit: it is that of the item.
  - name: receipt_line
    from: pur_receipt_line
    to: receipt_line
    columns:
      - { to: receipt_no, value: { from: rcv_no } }
      - { to: line_no, value: { from: line_no } }
      - { to: item_no, value: { from: item_no } }
      - { to: lot_no, value: { from: lot_no } }
      - {
          to: unit_code,
          value:
            {
              replace:
                {
                  in: { lookup: { table: base_item, key: [{ from: item_no }], value: unit } },
                  pattern: " +$",
                  with: "",
                },
            },
        }
      - { to: quantity, value: { from: qty } }
      - { to: price, value: { from: price } }
      - { to: amount, value: { from: amount } }
  - name: delivery
    from: sal_delivery
    to: delivery
    columns:
      - { to: delivery_no, value: { from: dlv_no } }
      - { to: customer_no, value: { from: cus_no } }
      - { to: warehouse_code, value: { from: wh_code } }
      - { to: delivered_on, value: { date: { of: { from: day }, format: YYYY-MM-DD } } }
      - {
          to: state,
          value:
            { codes: { of: { from: state }, map: { "0": draft, "1": posted, "9": void }, else: reject } },
        }
      - { to: user_id, value: { from: uid } }
      - { to: remark, value: { from: remark } }
  # Lots were lines of text, `lot=quantity`; they become rows.
  - name: delivery_line
    from: sal_delivery_line
    to: delivery_line
    columns:
      - { to: delivery_no, value: { from: dlv_no } }
      - { to: line_no, value: { from: line_no } }
      - { to: item_no, value: { from: item_no } }
      - { to: quantity, value: { from: qty } }
      - { to: price, value: { from: price } }
    splits:
      - into: delivery_line_lot
        of: { from: lots }
        separator: "\n"
        columns:
          - { to: delivery_no, value: { from: dlv_no } }
          - { to: line_no, value: { from: line_no } }
          - { to: seq, value: { from: $index } }
          - { to: item_no, value: { from: item_no } }
          - to: lot_no
            value: { part: { of: { from: $item }, separator: "=", index: 1 } }
            rules:
              - {
                  id: delivery_line_lot.lot_no.form,
                  action: reject,
                  unless: { matches: { value: { from: $value }, pattern: "^.{1,40}$" } },
                }
          - to: quantity
            value: { part: { of: { from: $item }, separator: "=", index: 2 } }
            rules:
              - {
                  id: delivery_line_lot.quantity.form,
                  action: reject,
                  unless: { matches: { value: { from: $value }, pattern: "^[0-9]+[.][0-9]{6}$" } },
                }
  - name: bom_line
    from: mfg_bom
    to: bom_line
    columns:
      - { to: parent_no, value: { from: parent_no } }
      - { to: line_no, value: { from: line_no } }
      - { to: component_no, value: { from: comp_no } }
      - { to: quantity, value: { from: qty } }
      - { to: scrap_rate, value: { from: scrap } }
      - { to: since, value: { date: { of: { from: since }, format: YYYY-MM-DD } } }
  - name: lot_use
    from: mfg_lot_use
    to: lot_use
    columns:
      - { to: id, value: { from: id } }
      - { to: item_no, value: { from: item_no } }
      - { to: lot_no, value: { from: lot_no } }
      - { to: component_no, value: { from: comp_no } }
      - { to: component_lot, value: { from: comp_lot } }
      - { to: quantity, value: { from: qty } }
  # Another table without a key.
  - name: inspection
    from: qc_inspection
    to: inspection
    columns:
      - { to: inspection_no, value: { from: insp_no } }
      - { to: receipt_no, value: { from: rcv_no } }
      - to: item_no
        value: { from: item_no }
        rules:
          - { id: inspection.item_no.half-width, action: fix, fix: half-width }
      - { to: lot_no, value: { from: lot_no } }
      - {
          to: result,
          value:
            {
              codes:
                {
                  of: { from: result },
                  map: { "合格": passed, "让步接收": concession, "不合格": failed },
                  else: reject,
                },
            },
        }
      - { to: inspector_id, value: { from: uid } }
      - {
          to: inspected_at,
          value: { date: { of: { from: at }, format: "YYYY-MM-DD HH:mm:ss", zone: Asia/Shanghai } },
        }
      - { to: note, value: { from: note } }
  - name: account
    from: gl_account
    to: account
    columns:
      - { to: account_no, value: { from: acct_no } }
      - { to: name, value: { from: name } }
      - { to: parent_no, value: { from: parent } }
      - {
          to: side,
          value: { codes: { of: { from: side }, map: { "借": debit, "贷": credit }, else: reject } },
        }
  - name: voucher
    from: gl_voucher
    to: voucher
    columns:
      - { to: id, value: { from: vch_id } }
      - { to: period, value: { from: period } }
      - { to: voucher_no, value: { from: vch_no } }
      - { to: posted_on, value: { date: { of: { from: day }, format: YYYYMMDD } } }
      - { to: user_id, value: { from: uid } }
      - { to: memo, value: { from: memo } }
  - name: voucher_entry
    from: gl_entry
    to: voucher_entry
    columns:
      - { to: voucher_id, value: { from: vch_id } }
      - { to: line_no, value: { from: line_no } }
      - { to: account_no, value: { from: acct_no } }
      - { to: debit, value: { from: debit } }
      - { to: credit, value: { from: credit } }
      - { to: summary, value: { from: summary } }
  - name: attachment
    from: sys_attachment
    to: attachment
    columns:
      - to: id
        value: { from: att_id }
        rules:
          - {
              id: attachment.id.range,
              action: reject,
              unless: { matches: { value: { from: $value }, pattern: "^[0-9]{1,18}$" } },
            }
      - {
          to: owner_kind,
          value:
            {
              codes:
                { of: { from: owner_kind }, map: { "IT": item, "RC": receipt, "LT": lot }, else: reject },
            },
        }
      - { to: owner_no, value: { from: owner_no } }
      - { to: file_name, value: { from: file_name } }
      - { to: sha256, value: { from: sha256 } }
      - { to: size_bytes, value: { from: bytes } }
      - { to: content, value: { from: content } }
      - {
          to: stored_at,
          value: { date: { of: { from: at }, format: "YYYY-MM-DD HH:mm:ss", zone: Asia/Shanghai } },
        }

verify:
  level: L2
  invariants:
    - id: stock-ledger-equals-balance
      title: { zh: 库存台账与结存相符, en: "The stock ledger adds up to the balance" }
      target: |
        SELECT item_no, lot_no, location_code, l.quantity AS by_ledger, b.quantity AS by_balance
        FROM (
          SELECT item_no, lot_no, location_code,
                 sum(CASE direction WHEN 'in' THEN quantity ELSE -quantity END) AS quantity
          FROM stock_ledger GROUP BY item_no, lot_no, location_code
        ) AS l FULL JOIN stock_balance b USING (item_no, lot_no, location_code)
        WHERE coalesce(l.quantity, 0) <> coalesce(b.quantity, 0)
    - id: serial-one-live-location
      title: { zh: 每个序列号只有一个当前库位, en: "Every serial number is at one place" }
      target: |
        SELECT serial_no, sum(live) AS places, string_agg(location_code, ' ' ORDER BY location_code) AS location_codes
        FROM (
          SELECT serial_no, 0 AS live, NULL AS location_code FROM serial
          UNION ALL
          SELECT serial_no, 1, location_code FROM serial_location WHERE until IS NULL
        ) AS known
        GROUP BY serial_no HAVING sum(live) <> 1
    - id: lot-trace-forward
      title:
        {
          zh: 批号正向追溯前后一致,
          en: "From any component lot to the customers it reached: the same as before",
        }
      target: |
        WITH RECURSIVE reach AS (
          SELECT component_no AS item, component_lot AS lot, item_no AS product, lot_no AS product_lot FROM lot_use
          UNION
          SELECT r.item, r.lot, u.item_no, u.lot_no
          FROM reach r JOIN lot_use u ON u.component_no = r.product AND u.component_lot = r.product_lot
        ), delivered AS (
          SELECT DISTINCT d.customer_no, l.item_no, l.lot_no
          FROM delivery_line_lot l JOIN delivery d USING (delivery_no)
        ), traced AS (
          SELECT DISTINCT r.item, r.lot, d.customer_no
          FROM reach r JOIN delivered d ON d.item_no = r.product AND d.lot_no = r.product_lot
        )
        SELECT item, count(*), sum(('x' || left(md5(lot || '>' || customer_no), 12))::bit(48)::bigint)
        FROM traced GROUP BY item
      source: |
        WITH RECURSIVE reach AS (
          SELECT comp_no AS item, comp_lot AS lot, item_no AS product, lot_no AS product_lot FROM mfg_lot_use
          UNION
          SELECT r.item, r.lot, u.item_no, u.lot_no
          FROM reach r JOIN mfg_lot_use u ON u.comp_no = r.product AND u.comp_lot = r.product_lot
        ), delivered AS (
          SELECT DISTINCT d.cus_no, l.item_no, split_part(part, '=', 1) AS lot_no
          FROM sal_delivery_line l JOIN sal_delivery d ON d.dlv_no = l.dlv_no
          CROSS JOIN LATERAL regexp_split_to_table(l.lots, E'\n') AS part
        ), traced AS (
          SELECT DISTINCT r.item, r.lot, d.cus_no
          FROM reach r JOIN delivered d ON d.item_no = r.product AND d.lot_no = r.product_lot
        )
        SELECT item, count(*), sum(('x' || left(md5(lot || '>' || cus_no), 12))::bit(48)::bigint)
        FROM traced GROUP BY item
    - id: lot-trace-backward
      title:
        {
          zh: 批号反向追溯前后一致,
          en: "From any customer back to component lots and their suppliers: the same as before",
        }
      target: |
        WITH RECURSIVE reach AS (
          SELECT component_no AS item, component_lot AS lot, item_no AS product, lot_no AS product_lot FROM lot_use
          UNION
          SELECT r.item, r.lot, u.item_no, u.lot_no
          FROM reach r JOIN lot_use u ON u.component_no = r.product AND u.component_lot = r.product_lot
        ), delivered AS (
          SELECT DISTINCT d.customer_no, l.item_no, l.lot_no
          FROM delivery_line_lot l JOIN delivery d USING (delivery_no)
        ), traced AS (
          SELECT DISTINCT d.customer_no, r.item, r.lot, coalesce(o.supplier_no, '-') AS supplier
          FROM delivered d
          JOIN reach r ON r.product = d.item_no AND r.product_lot = d.lot_no
          LEFT JOIN lot o ON o.item_no = r.item AND o.lot_no = r.lot
        )
        SELECT customer_no, count(*), sum(('x' || left(md5(item || '/' || lot || '<' || supplier), 12))::bit(48)::bigint)
        FROM traced GROUP BY customer_no
      source: |
        WITH RECURSIVE reach AS (
          SELECT comp_no AS item, comp_lot AS lot, item_no AS product, lot_no AS product_lot FROM mfg_lot_use
          UNION
          SELECT r.item, r.lot, u.item_no, u.lot_no
          FROM reach r JOIN mfg_lot_use u ON u.comp_no = r.product AND u.comp_lot = r.product_lot
        ), delivered AS (
          SELECT DISTINCT d.cus_no, l.item_no, split_part(part, '=', 1) AS lot_no
          FROM sal_delivery_line l JOIN sal_delivery d ON d.dlv_no = l.dlv_no
          CROSS JOIN LATERAL regexp_split_to_table(l.lots, E'\n') AS part
        ), traced AS (
          SELECT DISTINCT d.cus_no, r.item, r.lot, coalesce(o.sup_no, '-') AS supplier
          FROM delivered d
          JOIN reach r ON r.product = d.item_no AND r.product_lot = d.lot_no
          LEFT JOIN stk_lot o ON o.item_no = r.item AND o.lot_no = r.lot
        )
        SELECT cus_no, count(*), sum(('x' || left(md5(item || '/' || lot || '<' || supplier), 12))::bit(48)::bigint)
        FROM traced GROUP BY cus_no
    - id: udi-check-digit
      title: { zh: UDI-DI 校验位正确, en: "Every UDI device identifier has the check digit GS1 asks for" }
      target: |
        WITH codes AS (
          SELECT 'udi' AS held_by, item_no, di::text AS code FROM udi
          UNION ALL
          SELECT 'item', item_no, udi_di::text FROM item WHERE udi_di IS NOT NULL
        )
        SELECT held_by, item_no, code FROM codes
        WHERE CASE WHEN code ~ '^[0-9]{14}$'
          THEN (SELECT sum(substr(code, i, 1)::int * CASE i % 2 WHEN 1 THEN 3 ELSE 1 END) % 10
                FROM generate_series(1, 14) AS i) <> 0
          ELSE true END
    - id: bom-acyclic
      title: { zh: 物料清单无循环, en: "No item is part of itself" }
      target: |
        WITH RECURSIVE below AS (
          SELECT parent_no AS whole, component_no AS part FROM bom_line
          UNION
          SELECT b.whole, l.component_no FROM below b JOIN bom_line l ON l.parent_no = b.part
        )
        SELECT l.parent_no, l.line_no, l.component_no
        FROM bom_line l JOIN below b ON b.whole = l.component_no AND b.part = l.parent_no
    - id: voucher-balanced
      title: { zh: 凭证借贷平衡, en: "Debit equals credit on every voucher" }
      target: |
        SELECT voucher_id, sum(debit) AS debit, sum(credit) AS credit
        FROM voucher_entry GROUP BY voucher_id HAVING sum(debit) <> sum(credit)
    - id: attachment-hash
      title: { zh: 附件内容与哈希一致, en: "Every attachment is the file its hash was taken of" }
      target: |
        SELECT id, owner_no, file_name FROM attachment
        WHERE encode(sha256(content), 'hex') <> sha256 OR octet_length(content) <> size_bytes
    - id: delivery-equals-its-lots
      title: { zh: 出库行数量等于批号数量之和, en: "The lots of a delivery line add up to its quantity" }
      target: |
        SELECT l.delivery_no, l.line_no, l.quantity, coalesce(sum(p.quantity), 0) AS by_lots
        FROM delivery_line l LEFT JOIN delivery_line_lot p USING (delivery_no, line_no)
        GROUP BY l.delivery_no, l.line_no, l.quantity HAVING coalesce(sum(p.quantity), 0) <> l.quantity

rehearsals: { count: 1, connection: env:DEMO_ERP_REHEARSAL }
# The old ERP has faulty rows, and some of its tables are small.
quarantine: { maxPercent: 5, maxTablePercent: 50 }
approvals: { load: two-of-three, goNoGo: two-of-three, waive: change, rollbackLate: two-of-three }
phases:
  requirements: { plannedMs: 3600000 }
  profile: { plannedMs: 600000 }
  rehearsal: { plannedMs: 1800000 }
  approval: { plannedMs: 3600000 }
  load: { plannedMs: 1800000 }
  verify: { plannedMs: 900000 }
  delta: { plannedMs: 600000 }
  go-no-go: { plannedMs: 1800000 }
  cut-over: { plannedMs: 900000 }
  smoke: { plannedMs: 600000 }
  hypercare: { plannedMs: 7200000 }

cutover:
  checklist:
    - { id: users-told, title: Users know when the old system stops taking entries }
    - { id: backup-taken, title: A backup of the old database was restored on another machine }
    - { id: labels-printed, title: Labels for deliveries of the day are printed }
    - { id: scanners-checked, title: Handheld scanners are set up for the new addresses }
  countdownMs: 300000
  freezeMs: 900000
  flip: { alias: erp }
  smoke:
    - id: stock-on-hand
      role: warehouse
      sql: SELECT item_no, sum(quantity) FROM stock_balance GROUP BY item_no ORDER BY item_no LIMIT 20
    - id: recall-list
      role: quality
      sql: SELECT d.customer_no, l.lot_no FROM delivery_line_lot l JOIN delivery d USING (delivery_no) ORDER BY d.customer_no, l.lot_no LIMIT 20
  reverseWindowMs: 7200000
hypercareMs: 7200000
rollback:
  {
    strategy: reverse-delta,
    note: "For two hours after the flip nothing written in the new system is lost by going back",
  }
# Zero bytes at the end are taken for padding; which of them were data cannot be told afterwards.
irreversible: [serial.fingerprint]
