CREATE TABLE item (
  item_no text PRIMARY KEY,
  name text NOT NULL,
  unit text NOT NULL,
  price numeric(18,2) NOT NULL CHECK (price >= 0)
);
CREATE TABLE stock (
  item_no text NOT NULL REFERENCES item,
  place text NOT NULL,
  lot text NOT NULL,
  qty numeric(18,3) NOT NULL CHECK (qty >= 0),
  PRIMARY KEY (item_no, place, lot)
);
CREATE TABLE movement (
  id uuid PRIMARY KEY,
  item_no text NOT NULL REFERENCES item,
  place text NOT NULL,
  lot text NOT NULL,
  qty numeric(18,3) NOT NULL,
  at timestamptz NOT NULL DEFAULT now()
);
