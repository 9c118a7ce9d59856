-- Totals by item, kept by the database itself; lots are made by it as well.
CREATE TABLE total (
  item_no text PRIMARY KEY REFERENCES item,
  qty numeric(18,3) NOT NULL
);
INSERT INTO total SELECT item_no, coalesce(sum(qty), 0) FROM item LEFT JOIN stock USING (item_no) GROUP BY 1;
CREATE FUNCTION keep_total() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE total SET qty = qty + NEW.qty WHERE item_no = NEW.item_no;
  RETURN NEW;
END $$;
CREATE TRIGGER keep_total AFTER INSERT ON movement FOR EACH ROW EXECUTE FUNCTION keep_total();
