ALTER TABLE stock ADD place text;
UPDATE stock SET place = warehouse || '-' || shelf;
ALTER TABLE stock DROP CONSTRAINT stock_pkey, DROP warehouse, DROP shelf, ALTER place SET NOT NULL,
  ADD PRIMARY KEY (item_no, place, lot);
ALTER TABLE movement ADD place text;
UPDATE movement SET place = warehouse || '-' || shelf;
ALTER TABLE movement DROP warehouse, DROP shelf, ALTER place SET NOT NULL;
