-- Lots get a record of their own, with the day they expire: two years after the month in their number.
CREATE TABLE lot (
  item_no text NOT NULL REFERENCES item,
  lot text NOT NULL,
  expires_on date NOT NULL,
  PRIMARY KEY (item_no, lot)
);
CREATE FUNCTION keep_lot() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO lot VALUES (NEW.item_no, NEW.lot, to_date(substr(NEW.lot, 2, 4), 'YYMM') + interval '2 years')
    ON CONFLICT DO NOTHING;
  RETURN NEW;
END $$;
CREATE TRIGGER keep_lot BEFORE INSERT ON stock FOR EACH ROW EXECUTE FUNCTION keep_lot();
INSERT INTO lot SELECT DISTINCT item_no, lot, to_date(substr(lot, 2, 4), 'YYMM') + interval '2 years' FROM stock;
ALTER TABLE stock ADD CONSTRAINT stock_lot FOREIGN KEY (item_no, lot) REFERENCES lot;
