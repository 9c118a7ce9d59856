ALTER TABLE item DROP price;
ALTER TABLE item ADD price numeric(18,2) NOT NULL DEFAULT 0 CHECK (price >= 0);
