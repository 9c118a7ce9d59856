INSERT INTO total SELECT item_no, 0 FROM item;
