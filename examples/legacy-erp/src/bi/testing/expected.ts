/** Each metric from the generated rows, by its definition. It shares no code with the mapping or the catalogue. */
import { checkDigit } from '../../text/gs1.ts';

const dayMs = 86_400_000;
const shift = (date, days) => new Date(Date.parse(date) + days * dayMs).toISOString().slice(0, 10);
const inChina = (instant) => new Date(Date.parse(instant) + 8 * 3_600_000).toISOString().slice(0, 10);
const sum = (rows, of) => rows.reduce((total, row) => total + of(row), 0);
const share = (rows, test) => (rows.length === 0 ? null : (100 * rows.filter(test).length) / rows.length);
const indexed = (rows, key) => {
  const groups = Map.groupBy(rows, (row) => row[key]);
  return (value) => groups.get(value) ?? [];
};

/** With `product`, only that item's rows count. */
export const expectedMetrics = (t, { from, to, today, product }) => {
  const item = (row) => t.item.find(({ item_no }) => item_no === row.item_no);
  const own = (rows) => rows.filter((row) => product === undefined || item(row).name === product);
  const within = (day) => day >= from && day <= to;
  const due = (rows, dayOf) => rows.filter((row) => within(dayOf(row)) && dayOf(row) < today);
  const [lotOf, movesOf, usesOf] = [t.lot, t.stock_ledger, t.lot_use].map((rows) => indexed(rows, 'lot_no'));
  const [deliveryOf, scanOf] = [t.delivery, t.udi_scan].map((rows) => indexed(rows, 'delivery_no'));
  const shipped = own(t.delivery_line_lot)
    .map((line) => ({ ...line, ...deliveryOf(line.delivery_no)[0] }))
    .filter(({ state }) => state === 'posted');
  const stockOn = (day) =>
    own(t.lot)
      .map((lot) => {
        const moves = movesOf(lot.lot_no).filter(({ occurred_at }) => inChina(occurred_at) <= day);
        return {
          ...lot,
          value:
            item(lot).price *
            sum(moves, (move) => (move.direction === 'in' ? move.quantity : -move.quantity)),
        };
      })
      .filter(({ value }) => value > 0);
  const days = Array.from({ length: (Date.parse(to) - Date.parse(from)) / dayMs + 1 }, (_, i) =>
    shift(from, i),
  );
  const monthEnds = days.filter((day) => day === to || shift(day, 1).endsWith('-01'));
  const stock = stockOn(to);
  const issues = own(t.stock_ledger).filter(({ document_kind }) => document_kind === 'delivery');
  const sold = issues.filter((move) => within(inChina(move.occurred_at)));
  const recalls = own(t.mock_recall).filter((one) => one.accounted_at && within(inChina(one.started_at)));
  const steps = [
    ...Map.groupBy(
      own(t.production_step).filter((one) => within(one.finished_on)),
      ({ step }) => step,
    ).values(),
  ];
  const [receiptOf, lineOf] = [t.receipt, t.receipt_line].map((rows) => indexed(rows, 'receipt_no'));
  const deadline = ({ known_on, harm }) => shift(known_on, harm === 'death' ? 7 : 20);
  const holders = [
    ...t.supplier.map((one) => one.supplier_no),
    ...t.customer.map((one) => one.customer_no),
    ...t.item.filter((one) => one.risk_class > 0).map((one) => one.item_no),
  ];
  return {
    'lot-traceability': share(
      [...Map.groupBy(shipped, ({ lot_no }) => lot_no)].filter(([, lines]) =>
        within(lines.map((line) => line.delivered_on).sort()[0]),
      ),
      ([lot, lines]) =>
        usesOf(lot).length > 0 &&
        sum(lines, (line) => line.quantity) ===
          sum(issues, (move) => (move.lot_no === lot ? move.quantity : 0)),
    ),
    'trace-time':
      recalls.length === 0
        ? null
        : sum(recalls, (one) => Date.parse(one.accounted_at) - Date.parse(one.started_at)) /
          3_600_000 /
          recalls.length,
    'udi-completeness': share(
      shipped.filter((line) => within(line.delivered_on) && item(line).risk_class > 1),
      (line) =>
        scanOf(line.delivery_no).some(
          ({ di, lot_no, expires_on }) => checkDigit(di.slice(0, 13)) === di[13] && lot_no && expires_on,
        ),
    ),
    'near-expiry-stock':
      (100 *
        sum(
          stock.filter(({ expires_on }) => expires_on >= to && expires_on <= shift(to, 180)),
          (lot) => lot.value,
        )) /
      sum(stock, (lot) => lot.value),
    'expired-unlocked': stock.filter(
      ({ lot_no }) =>
        lotOf(lot_no)[0].expires_on < to &&
        !t.lot_hold.some((hold) => hold.lot_no === lot_no && hold.blocked_on <= to),
    ).length,
    'inventory-turns':
      (sum(sold, (move) => move.quantity * item(move).price) /
        (sum(monthEnds, (day) => sum(stockOn(day), (lot) => lot.value)) / monthEnds.length)) *
      (365 / days.length),
    'sales-amount': sum(sold, (move) => move.quantity * item(move).price),
    'sales-quantity': sum(sold, (move) => move.quantity),
    'stock-value': sum(stock, (lot) => lot.value),
    'stock-quantity': sum(stock, (lot) => lot.value / item(lot).price),
    'stock-accuracy': share(
      own(t.stock_count).filter((one) => within(one.counted_on)),
      (one) => Math.abs(one.counted_quantity - one.book_quantity) * 200 <= one.book_quantity,
    ),
    'first-pass-yield':
      steps.length === 0
        ? null
        : steps.reduce(
            (all, runs) =>
              all * (1 - sum(runs, (run) => run.reworked + run.scrapped) / sum(runs, (run) => run.entered)),
            100,
          ),
    'incoming-acceptance': share(
      own(t.inspection).filter((one) => within(inChina(one.inspected_at))),
      ({ result }) => result === 'passed',
    ),
    'supplier-otd': share(
      due(own(t.purchase_line), (line) => line.first_confirmed_on),
      ({ order_no, quantity, first_confirmed_on: day }) => {
        const receipts = t.purchase_receipt
          .filter((link) => link.order_no === order_no)
          .flatMap((link) => receiptOf(link.receipt_no));
        const inWindow = receipts.filter(
          ({ received_on }) => received_on <= day && received_on >= shift(day, -3),
        );
        return sum(inWindow, ({ receipt_no }) => lineOf(receipt_no)[0].quantity) >= quantity;
      },
    ),
    'customer-otif': share(
      due(own(t.sales_line), (line) => line.promised_on),
      ({ order_no, quantity, promised_on }) => {
        const numbers = t.sales_delivery
          .filter((link) => link.order_no === order_no)
          .map((link) => link.delivery_no);
        return (
          sum(
            shipped.filter((line) => numbers.includes(line.delivery_no) && line.delivered_on <= promised_on),
            (line) => line.quantity,
          ) >= quantity
        );
      },
    ),
    'complaint-closure': share(
      due(own(t.complaint), (one) => one.due_on),
      (one) => one.closed_on !== null && one.closed_on <= one.due_on,
    ),
    'capa-on-time': share(
      due(t.capa, (one) => one.first_due_on),
      (one) => one.done_on !== null && one.done_on <= one.first_due_on,
    ),
    'adverse-events-on-time': share(
      due(
        own(t.adverse_event).filter(({ harm }) => harm !== 'minor'),
        deadline,
      ),
      (one) => one.reported_on !== null && one.reported_on <= deadline(one),
    ),
    'valid-licences': share(holders, (no) =>
      t.licence.some((one) => one.holder_no === no && one.valid_from <= to && one.valid_until >= to),
    ),
  };
};
