-- A place becomes what it always was: a warehouse and a shelf in it.
ALTER TABLE stock ADD warehouse text, ADD shelf text;
UPDATE stock SET warehouse = split_part(place, '-', 1), shelf = split_part(place, '-', 2);
ALTER TABLE stock DROP CONSTRAINT stock_pkey, DROP place,
  ALTER warehouse SET NOT NULL, ALTER shelf SET NOT NULL, ADD PRIMARY KEY (item_no, warehouse, shelf, lot);
ALTER TABLE movement ADD warehouse text, ADD shelf text;
UPDATE movement SET warehouse = split_part(place, '-', 1), shelf = split_part(place, '-', 2);
ALTER TABLE movement DROP place, ALTER warehouse SET NOT NULL, ALTER shelf SET NOT NULL;
