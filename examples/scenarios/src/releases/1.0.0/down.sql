DROP TABLE movement, stock, item;
