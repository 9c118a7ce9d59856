# Binds the ERP metrics to the tables of one product. This one is for the demo ERP.
#   perennial bi mapping put erp metric-mapping.yaml
#
# Each query returns one row for each thing that is counted, with these columns:
#   day                      the date that puts the row into a period
#   numerator, denominator   numbers, which are summed before they are divided
#   one for each dimension   to group and filter by
# Any other column appears when a user drills down. Parameters: :from, :to, :today, :time_zone, :near_expiry_days.
product: erp
engine: postgresql
currency: CNY
nearExpiryDays: 180
timeoutSeconds: 15
metrics:
  lot-traceability:
    dimensions: [product]
    target: 100
    sql: |
      WITH shipped AS (
        SELECT l.item_no, l.lot_no, MIN(d.delivered_on) AS day, SUM(l.quantity) AS sold
        FROM delivery_line_lot l JOIN delivery d USING (delivery_no)
        WHERE d.state = 'posted' GROUP BY 1, 2
      ), issued AS (
        SELECT item_no, lot_no, SUM(quantity) AS issued FROM stock_ledger WHERE document_kind = 'delivery' GROUP BY 1, 2
      ), made AS (
        SELECT item_no, lot_no, COUNT(*) AS material_lots FROM lot_use GROUP BY 1, 2
      )
      SELECT day, i.name AS product, lot_no, material_lots, issued, sold,
        CASE WHEN material_lots > 0 AND issued = sold THEN 1 ELSE 0 END AS numerator, 1 AS denominator
      FROM shipped JOIN item i USING (item_no)
      LEFT JOIN issued USING (item_no, lot_no) LEFT JOIN made USING (item_no, lot_no)

  trace-time:
    dimensions: [product]
    target: 4
    sql: |
      SELECT r.started_at AS day, i.name AS product, r.recall_no,
        ROUND(EXTRACT(EPOCH FROM r.accounted_at - r.started_at) / 3600, 6) AS numerator, 1 AS denominator
      FROM mock_recall r JOIN item i USING (item_no)
      WHERE r.accounted_at IS NOT NULL

  # Classes II and III need a UDI. The scanned identifier must be the registered one, which has a valid check digit.
  udi-completeness:
    dimensions: [warehouse, product, customer]
    target: 99
    sql: |
      SELECT d.delivered_on AS day, w.name AS warehouse, i.name AS product, c.name AS customer,
        delivery_no, s.di, s.lot_no, s.expires_on,
        CASE WHEN s.di = i.udi_di AND s.lot_no IS NOT NULL AND s.expires_on IS NOT NULL THEN 1 ELSE 0 END AS numerator,
        1 AS denominator
      FROM delivery d JOIN delivery_line l USING (delivery_no) JOIN item i USING (item_no)
      JOIN customer c USING (customer_no) JOIN warehouse w ON w.code = d.warehouse_code
      LEFT JOIN udi_scan s USING (delivery_no, line_no)
      WHERE d.state = 'posted' AND i.risk_class >= 2 AND d.delivered_on BETWEEN :from AND :to

  # A state on a day: the rows of :to give the figure, and those of the month ends its trend.
  near-expiry-stock:
    dimensions: [warehouse, product]
    target: 25
    sql: |
      WITH days AS (
        SELECT LEAST(CAST(month + interval '1 month - 1 day' AS date), :to) AS day
        FROM generate_series(date_trunc('month', CAST(:from AS timestamp)), :to, interval '1 month') month
      ), moves AS (
        SELECT item_no, lot_no, location_code, CAST(occurred_at AT TIME ZONE :time_zone AS date) AS day,
          CASE direction WHEN 'in' THEN quantity ELSE -quantity END AS quantity
        FROM stock_ledger
      ), stock AS (
        SELECT days.day, item_no, lot_no, location_code, SUM(quantity) AS quantity
        FROM days JOIN moves ON moves.day <= days.day
        GROUP BY 1, 2, 3, 4 HAVING SUM(quantity) > 0
      )
      SELECT s.day, w.name AS warehouse, i.name AS product, lot_no, l.expires_on, s.quantity,
        CASE WHEN l.expires_on - s.day BETWEEN 0 AND :near_expiry_days THEN s.quantity * i.price ELSE 0 END AS numerator,
        s.quantity * i.price AS denominator,
        CASE WHEN l.expires_on < s.day THEN s.quantity * i.price ELSE 0 END AS expired
      FROM stock s JOIN lot l USING (item_no, lot_no) JOIN item i USING (item_no)
      JOIN location loc ON loc.code = s.location_code
      JOIN warehouse w ON w.code = loc.warehouse_code

  expired-unlocked:
    dimensions: [warehouse, product]
    target: 0
    sql: |
      WITH days AS (
        SELECT LEAST(CAST(month + interval '1 month - 1 day' AS date), :to) AS day
        FROM generate_series(date_trunc('month', CAST(:from AS timestamp)), :to, interval '1 month') month
      ), moves AS (
        SELECT item_no, lot_no, location_code, CAST(occurred_at AT TIME ZONE :time_zone AS date) AS day,
          CASE direction WHEN 'in' THEN quantity ELSE -quantity END AS quantity
        FROM stock_ledger
      ), stock AS (
        SELECT days.day, item_no, lot_no, location_code, SUM(quantity) AS quantity
        FROM days JOIN moves ON moves.day <= days.day
        GROUP BY 1, 2, 3, 4 HAVING SUM(quantity) > 0
      )
      SELECT s.day, w.name AS warehouse, i.name AS product, lot_no, l.expires_on, h.blocked_on, s.quantity,
        CASE WHEN l.expires_on < s.day AND (h.blocked_on IS NULL OR h.blocked_on > s.day) THEN 1 ELSE 0 END AS numerator,
        1 AS denominator
      FROM stock s JOIN lot l USING (item_no, lot_no) LEFT JOIN lot_hold h USING (item_no, lot_no)
      JOIN item i USING (item_no)
      JOIN location loc ON loc.code = s.location_code
      JOIN warehouse w ON w.code = loc.warehouse_code

  # For a sum, the denominator only counts the rows.
  sales-amount:
    dimensions: [warehouse, product]
    sql: |
      SELECT CAST(occurred_at AT TIME ZONE :time_zone AS date) AS day, w.name AS warehouse, i.name AS product,
        s.quantity * i.price AS numerator, 1 AS denominator
      FROM stock_ledger s JOIN item i USING (item_no)
      JOIN location loc ON loc.code = s.location_code
      JOIN warehouse w ON w.code = loc.warehouse_code
      WHERE document_kind = 'delivery'

  sales-quantity:
    dimensions: [warehouse, product]
    sql: |
      SELECT CAST(occurred_at AT TIME ZONE :time_zone AS date) AS day, w.name AS warehouse, i.name AS product,
        s.quantity AS numerator, 1 AS denominator
      FROM stock_ledger s JOIN item i USING (item_no)
      JOIN location loc ON loc.code = s.location_code
      JOIN warehouse w ON w.code = loc.warehouse_code
      WHERE document_kind = 'delivery'

  stock-value:
    dimensions: [warehouse, product]
    sql: |
      WITH days AS (
        SELECT LEAST(CAST(month + interval '1 month - 1 day' AS date), :to) AS day
        FROM generate_series(date_trunc('month', CAST(:from AS timestamp)), :to, interval '1 month') month
      ), stock AS (
        SELECT day, item_no, location_code, SUM(CASE direction WHEN 'in' THEN quantity ELSE -quantity END) AS quantity
        FROM days JOIN stock_ledger ON CAST(occurred_at AT TIME ZONE :time_zone AS date) <= day
        GROUP BY 1, 2, 3
      )
      SELECT s.day, w.name AS warehouse, i.name AS product, s.quantity * i.price AS numerator, 1 AS denominator
      FROM stock s JOIN item i USING (item_no)
      JOIN location loc ON loc.code = s.location_code
      JOIN warehouse w ON w.code = loc.warehouse_code

  stock-quantity:
    dimensions: [warehouse, product]
    sql: |
      WITH days AS (
        SELECT LEAST(CAST(month + interval '1 month - 1 day' AS date), :to) AS day
        FROM generate_series(date_trunc('month', CAST(:from AS timestamp)), :to, interval '1 month') month
      ), stock AS (
        SELECT day, item_no, location_code, SUM(CASE direction WHEN 'in' THEN quantity ELSE -quantity END) AS quantity
        FROM days JOIN stock_ledger ON CAST(occurred_at AT TIME ZONE :time_zone AS date) <= day
        GROUP BY 1, 2, 3
      )
      SELECT s.day, w.name AS warehouse, i.name AS product, s.quantity AS numerator, 1 AS denominator
      FROM stock s JOIN item i USING (item_no)
      JOIN location loc ON loc.code = s.location_code
      JOIN warehouse w ON w.code = loc.warehouse_code

  # Two kinds of rows: the cost of what was sold, and the stock value at each month end.
  inventory-turns:
    dimensions: [warehouse, product]
    target: 3
    sql: |
      WITH days AS (
        SELECT LEAST(CAST(month + interval '1 month - 1 day' AS date), :to) AS day
        FROM generate_series(date_trunc('month', CAST(:from AS timestamp)), :to, interval '1 month') month
      ), moves AS (
        SELECT item_no, lot_no, location_code, CAST(occurred_at AT TIME ZONE :time_zone AS date) AS day,
          CASE direction WHEN 'in' THEN quantity ELSE -quantity END AS quantity, document_kind
        FROM stock_ledger
      ), stock AS (
        SELECT days.day, item_no, lot_no, location_code, SUM(quantity) AS quantity
        FROM days JOIN moves ON moves.day <= days.day
        GROUP BY 1, 2, 3, 4 HAVING SUM(quantity) > 0
      ), both_kinds AS (
        SELECT day, item_no, lot_no, location_code, 0 AS sold, quantity AS held FROM stock
        UNION ALL
        SELECT day, item_no, lot_no, location_code, -quantity, 0 FROM moves
        WHERE document_kind = 'delivery' AND day BETWEEN :from AND :to
      )
      SELECT s.day, w.name AS warehouse, i.name AS product, s.lot_no,
        s.sold * i.price AS numerator, s.held * i.price AS denominator
      FROM both_kinds s JOIN item i USING (item_no)
      JOIN location loc ON loc.code = s.location_code
      JOIN warehouse w ON w.code = loc.warehouse_code

  # The tolerance is 0.5% of the book quantity.
  stock-accuracy:
    dimensions: [warehouse, product]
    target: 95
    sql: |
      SELECT s.counted_on AS day, w.name AS warehouse, i.name AS product, s.lot_no, s.book_quantity, s.counted_quantity,
        CASE WHEN ABS(s.counted_quantity - s.book_quantity) <= s.book_quantity * 0.005 THEN 1 ELSE 0 END AS numerator,
        1 AS denominator
      FROM stock_count s JOIN item i USING (item_no)
      JOIN location loc ON loc.code = s.location_code
      JOIN warehouse w ON w.code = loc.warehouse_code

  first-pass-yield:
    dimensions: [product, step]
    target: 96
    sql: |
      SELECT p.finished_on AS day, i.name AS product, p.step, p.lot_no, p.reworked, p.scrapped,
        p.entered - p.reworked - p.scrapped AS numerator, p.entered AS denominator
      FROM production_step p JOIN item i USING (item_no)

  incoming-acceptance:
    dimensions: [supplier, product]
    target: 95
    sql: |
      SELECT q.inspected_at AS day, s.name AS supplier, i.name AS product, q.lot_no, q.result,
        CASE q.result WHEN 'passed' THEN 1 ELSE 0 END AS numerator, 1 AS denominator
      FROM inspection q JOIN receipt r USING (receipt_no) JOIN supplier s USING (supplier_no) JOIN item i USING (item_no)

  # The window is the confirmed day and the three before it. A line that is due today is not late yet.
  supplier-otd:
    dimensions: [supplier, product]
    target: 90
    sql: |
      SELECT p.first_confirmed_on AS day, s.name AS supplier, i.name AS product, p.order_no, p.quantity,
        COALESCE(SUM(l.quantity), 0) AS received_in_window,
        CASE WHEN SUM(l.quantity) >= p.quantity THEN 1 ELSE 0 END AS numerator, 1 AS denominator
      FROM purchase_line p JOIN supplier s USING (supplier_no) JOIN item i USING (item_no)
      LEFT JOIN purchase_receipt pr USING (order_no)
      LEFT JOIN receipt r ON r.receipt_no = pr.receipt_no AND r.state = 'posted'
        AND p.first_confirmed_on - r.received_on BETWEEN 0 AND 3
      LEFT JOIN receipt_line l ON l.receipt_no = r.receipt_no
      WHERE p.first_confirmed_on BETWEEN :from AND :to AND p.first_confirmed_on < :today
      GROUP BY p.order_no, s.name, i.name

  customer-otif:
    dimensions: [customer, product]
    target: 95
    sql: |
      SELECT o.promised_on AS day, c.name AS customer, i.name AS product, o.order_no, o.quantity,
        COALESCE(SUM(l.quantity), 0) AS delivered_on_time,
        CASE WHEN SUM(l.quantity) >= o.quantity THEN 1 ELSE 0 END AS numerator, 1 AS denominator
      FROM sales_line o JOIN customer c USING (customer_no) JOIN item i USING (item_no)
      LEFT JOIN sales_delivery sd USING (order_no)
      LEFT JOIN delivery d ON d.delivery_no = sd.delivery_no AND d.state = 'posted' AND d.delivered_on <= o.promised_on
      LEFT JOIN delivery_line l ON l.delivery_no = d.delivery_no
      WHERE o.promised_on BETWEEN :from AND :to AND o.promised_on < :today
      GROUP BY o.order_no, c.name, i.name

  complaint-closure:
    dimensions: [product, customer, category]
    target: 90
    sql: |
      SELECT t.due_on AS day, i.name AS product, c.name AS customer, t.category, t.complaint_no, t.closed_on,
        CASE WHEN t.closed_on <= t.due_on THEN 1 ELSE 0 END AS numerator, 1 AS denominator
      FROM complaint t JOIN item i USING (item_no) JOIN customer c USING (customer_no)
      WHERE t.due_on < :today

  capa-on-time:
    dimensions: [category]
    target: 90
    sql: |
      SELECT first_due_on AS day, source AS category, capa_no, done_on,
        CASE WHEN done_on <= first_due_on THEN 1 ELSE 0 END AS numerator, 1 AS denominator,
        CASE WHEN effective THEN 1 ELSE 0 END AS effective
      FROM capa WHERE first_due_on < :today

  # A death is to be reported within 7 days, and serious harm within 20.
  adverse-events-on-time:
    dimensions: [product, category]
    target: 100
    sql: |
      SELECT e.day, i.name AS product, e.harm AS category, e.event_no, e.known_on, e.reported_on,
        CASE WHEN e.reported_on <= e.day THEN 1 ELSE 0 END AS numerator, 1 AS denominator
      FROM (SELECT *, known_on + CASE harm WHEN 'death' THEN 7 ELSE 20 END AS day FROM adverse_event) e
      JOIN item i USING (item_no)
      WHERE e.harm <> 'minor' AND e.day < :today

  valid-licences:
    dimensions: [category]
    target: 100
    sql: |
      WITH days AS (
        SELECT LEAST(CAST(month + interval '1 month - 1 day' AS date), :to) AS day
        FROM generate_series(date_trunc('month', CAST(:from AS timestamp)), :to, interval '1 month') month
      ), holders AS (
        SELECT 'supplier' AS category, supplier_no AS holder_no, name FROM supplier
        UNION ALL SELECT 'customer', customer_no, name FROM customer
        UNION ALL SELECT 'item', item_no, name FROM item WHERE enabled AND risk_class > 0
      )
      SELECT day, category, name,
        CASE WHEN EXISTS (
          SELECT FROM licence l
          WHERE l.holder_kind = category AND l.holder_no = h.holder_no AND day BETWEEN l.valid_from AND l.valid_until
        ) THEN 1 ELSE 0 END AS numerator, 1 AS denominator
      FROM days CROSS JOIN holders h
