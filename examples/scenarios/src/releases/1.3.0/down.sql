DROP TRIGGER keep_total ON movement;
DROP FUNCTION keep_total;
DROP TABLE total;
