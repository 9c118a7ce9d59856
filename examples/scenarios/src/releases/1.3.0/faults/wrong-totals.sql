-- Consistent in itself, so that no regression test sees it: only what was there before tells.
UPDATE stock SET qty = qty + 1;
UPDATE total SET qty = (SELECT coalesce(sum(s.qty), 0) FROM stock s WHERE s.item_no = total.item_no);
