-- The planning and quality modules of the new ERP. They extend erp.sql and have no counterpart in the legacy system.
CREATE TABLE purchase_line (
  order_no varchar(30) PRIMARY KEY,
  supplier_no varchar(20) NOT NULL REFERENCES supplier,
  item_no varchar(40) NOT NULL REFERENCES item,
  quantity numeric(18,6) NOT NULL,
  first_confirmed_on date NOT NULL
);
CREATE TABLE purchase_receipt (
  order_no varchar(30) NOT NULL REFERENCES purchase_line,
  receipt_no varchar(30) NOT NULL REFERENCES receipt,
  PRIMARY KEY (order_no, receipt_no)
);
CREATE TABLE sales_line (
  order_no varchar(30) PRIMARY KEY,
  customer_no varchar(20) NOT NULL REFERENCES customer,
  item_no varchar(40) NOT NULL REFERENCES item,
  quantity numeric(18,6) NOT NULL,
  promised_on date NOT NULL
);
CREATE TABLE sales_delivery (
  order_no varchar(30) NOT NULL REFERENCES sales_line,
  delivery_no varchar(30) NOT NULL REFERENCES delivery,
  PRIMARY KEY (order_no, delivery_no)
);
-- What was scanned from the label when a line was shipped.
CREATE TABLE udi_scan (
  delivery_no varchar(30) NOT NULL,
  line_no integer NOT NULL,
  di varchar(14),
  lot_no varchar(40),
  expires_on date,
  PRIMARY KEY (delivery_no, line_no),
  FOREIGN KEY (delivery_no, line_no) REFERENCES delivery_line
);
CREATE TABLE production_step (
  item_no varchar(40) NOT NULL,
  lot_no varchar(40) NOT NULL,
  step varchar(40) NOT NULL,
  finished_on date NOT NULL,
  entered integer NOT NULL,
  reworked integer NOT NULL,
  scrapped integer NOT NULL,
  PRIMARY KEY (item_no, lot_no, step),
  FOREIGN KEY (item_no, lot_no) REFERENCES lot
);
CREATE TABLE lot_hold (
  item_no varchar(40) NOT NULL,
  lot_no varchar(40) NOT NULL,
  blocked_on date NOT NULL,
  PRIMARY KEY (item_no, lot_no),
  FOREIGN KEY (item_no, lot_no) REFERENCES lot
);
CREATE TABLE stock_count (
  item_no varchar(40) NOT NULL,
  lot_no varchar(40) NOT NULL,
  location_code varchar(20) NOT NULL REFERENCES location,
  counted_on date NOT NULL,
  book_quantity numeric(18,6) NOT NULL,
  counted_quantity numeric(18,6) NOT NULL,
  FOREIGN KEY (item_no, lot_no) REFERENCES lot
);
CREATE TABLE mock_recall (
  recall_no varchar(30) PRIMARY KEY,
  item_no varchar(40) NOT NULL REFERENCES item,
  started_at timestamptz NOT NULL,
  accounted_at timestamptz
);
CREATE TABLE complaint (
  complaint_no varchar(30) PRIMARY KEY,
  customer_no varchar(20) NOT NULL REFERENCES customer,
  item_no varchar(40) NOT NULL REFERENCES item,
  category varchar(40) NOT NULL,
  due_on date NOT NULL,
  closed_on date
);
CREATE TABLE capa (
  capa_no varchar(30) PRIMARY KEY,
  source varchar(40) NOT NULL,
  first_due_on date NOT NULL,
  done_on date,
  effective boolean
);
CREATE TABLE adverse_event (
  event_no varchar(30) PRIMARY KEY,
  item_no varchar(40) NOT NULL REFERENCES item,
  harm varchar(10) NOT NULL CHECK (harm IN ('death', 'serious', 'minor')),
  known_on date NOT NULL,
  reported_on date
);
CREATE TABLE licence (
  holder_kind varchar(10) NOT NULL CHECK (holder_kind IN ('supplier', 'customer', 'item')),
  holder_no varchar(40) NOT NULL,
  valid_from date NOT NULL,
  valid_until date NOT NULL
);
CREATE INDEX stock_ledger_kind ON stock_ledger (document_kind, occurred_at);
