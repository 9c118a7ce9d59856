ALTER TABLE stock DROP CONSTRAINT stock_lot;
DROP TRIGGER keep_lot ON stock;
DROP FUNCTION keep_lot;
DROP TABLE lot;
