/** Simulates a plant day by day: purchases, production, sales, counts and quality events. The same input gives the same rows. */
import { dateOf, dayMs, weekdayOf } from '@perennial/domain/contracts/calendar/dates';
import { type Random, randomOf } from '../data/random.ts';
import { withWrongDigit } from '../text/gs1.ts';
import {
  capaSources,
  complaintCategories,
  customers,
  devices,
  type Item,
  materials,
  steps,
  suppliers,
  warehouses,
} from './master-data.ts';

export type Row = Record<string, string | number | boolean | null>;

/** In an order in which they can be loaded. */
const tableNames = [
  'app_user',
  'unit',
  'item',
  'warehouse',
  'location',
  'supplier',
  'customer',
  'licence',
  'lot',
  'lot_use',
  'lot_hold',
  'stock_ledger',
  'receipt',
  'receipt_line',
  'inspection',
  'purchase_line',
  'purchase_receipt',
  'delivery',
  'delivery_line',
  'delivery_line_lot',
  'sales_line',
  'sales_delivery',
  'udi_scan',
  'production_step',
  'stock_count',
  'mock_recall',
  'complaint',
  'capa',
  'adverse_event',
] as const;
export type Tables = Record<(typeof tableNames)[number], Row[]>;

type Lot = { item: Item; key: { item_no: string; lot_no: string }; expires: number; left: number };
type Plant = {
  tables: Tables;
  lots: Lot[];
  r: Random;
  today: number;
  later: (day: number, work: () => void) => void;
};

const oneOf = <T>(r: Random, list: readonly T[]): T => list[r.int(list.length)] as T;
const happens = (r: Random, percent: number): boolean => r.int(1_000) < percent * 10;
const numberOf = (prefix: string, rows: Row[]): string => `${prefix}${100_001 + rows.length}`;
/** From 06:00 on in China, so that some instants fall on the day before in UTC. */
const instantOn = (r: Random, day: number): number => day * dayMs + (r.int(14 * 60) - 120) * 60_000;
const iso = (at: number): string => new Date(at).toISOString();
const ifPast = ({ today }: Plant, day: number): string | null => (day > today ? null : dateOf(day));
const demand = devices.flatMap((device) => Array<typeof device>(device.demand).fill(device));

const move = (
  { tables, r }: Plant,
  lot: Lot,
  day: number,
  quantity: number,
  kind: string,
  no: string,
): void => {
  lot.left += quantity;
  tables.stock_ledger.push({
    ...lot.key,
    location_code: `${lot.item.warehouse}-01`,
    direction: quantity > 0 ? 'in' : 'out',
    quantity: Math.abs(quantity),
    document_kind: kind,
    document_no: no,
    occurred_at: iso(instantOn(r, day)),
    user_id: 1,
  });
};

const openLot = (plant: Plant, item: Item, day: number, supplier: string | null): Lot => {
  const { tables, lots, r, later } = plant;
  const lot = {
    item,
    key: { item_no: item.no, lot_no: numberOf('L', tables.lot) },
    expires: day + item.shelfDays,
    left: 0,
  };
  const row = {
    ...lot.key,
    made_on: dateOf(day),
    expires_on: dateOf(lot.expires),
    supplier_no: supplier,
    status: 'released',
  };
  tables.lot.push(row);
  lots.push(lot);
  const blocked = lot.expires + (happens(r, 50) ? 1 : 5 + r.int(60));
  later(blocked, () => {
    if (lot.left === 0) return;
    row.status = 'blocked';
    tables.lot_hold.push({ ...lot.key, blocked_on: dateOf(blocked) });
    later(blocked + 45, () => move(plant, lot, blocked + 45, -lot.left, 'scrap', lot.key.lot_no));
  });
  return lot;
};

const saleable = ({ lots }: Plant, item: Item, day: number, months = 0): Lot[] =>
  lots.filter((lot) => lot.item === item && lot.left > 0 && lot.expires >= day + months * 30);

const purchase = (plant: Plant, day: number): void => {
  const { tables, r, later } = plant;
  const [item, supplier, order_no] = [
    oneOf(r, materials),
    oneOf(r, suppliers),
    numberOf('PO', tables.purchase_line),
  ];
  const [quantity, due] = [(400 + r.int(800)) / 4, day + 7 + r.int(10)];
  tables.purchase_line.push({
    order_no,
    supplier_no: supplier.no,
    item_no: item.no,
    quantity,
    first_confirmed_on: dateOf(due),
  });
  const receive = (on: number, part: number): void =>
    later(on, () => {
      const [lot, receipt_no] = [openLot(plant, item, on, supplier.no), numberOf('RK', tables.receipt)];
      const result = happens(r, supplier.flaws / 2) ? oneOf(r, ['failed', 'concession']) : 'passed';
      tables.receipt.push({
        receipt_no,
        supplier_no: supplier.no,
        warehouse_code: 'WH01',
        received_on: dateOf(on),
        state: 'posted',
        user_id: 1,
      });
      tables.receipt_line.push({
        receipt_no,
        line_no: 1,
        ...lot.key,
        unit_code: 'PCS',
        quantity: part,
        price: item.price,
        amount: part * item.price,
      });
      tables.purchase_receipt.push({ order_no, receipt_no });
      tables.inspection.push({
        inspection_no: `QC${receipt_no}`,
        receipt_no,
        ...lot.key,
        result,
        inspector_id: 1,
        inspected_at: iso(instantOn(r, on)),
      });
      if (result !== 'failed') move(plant, lot, on, part, 'receipt', receipt_no);
    });
  const missing = happens(r, 3) ? 20 : 0;
  receive(happens(r, supplier.flaws) ? due + oneOf(r, [-5, 1, 3, 8]) : due - r.int(3), quantity - missing);
  if (missing > 0) receive(due + 4, missing);
};

/** `care` rises from 0 to 1 over the years: the plant gets better. */
const produce = (plant: Plant, item: (typeof devices)[number], day: number, care: number): void => {
  const { tables, r } = plant;
  const lot = openLot(plant, item, day, null);
  const isRecorded = !happens(r, 4 - 3 * care);
  for (const material of materials) {
    for (const used of saleable(plant, material, day).slice(0, 3).slice(0, -1)) {
      if (isRecorded)
        tables.lot_use.push({
          ...lot.key,
          component_no: material.no,
          component_lot: used.key.lot_no,
          quantity: used.left,
        });
      move(plant, used, day, -used.left, 'issue', lot.key.lot_no);
    }
  }
  const [spare] = materials.flatMap((material) => saleable(plant, material, day));
  if (isRecorded && spare) {
    tables.lot_use.push({
      ...lot.key,
      component_no: spare.item.no,
      component_lot: spare.key.lot_no,
      quantity: 0.25,
    });
    move(plant, spare, day, -0.25, 'issue', lot.key.lot_no);
  }
  let entered = (item.demand === 1 ? 4_000 : 2_400) + r.int(800);
  for (const [i, step] of steps.entries()) {
    const [reworked, scrapped] = [Math.round(r.int([30, 75, 45, 12][i] ?? 0) * (1.5 - care)), r.int(12)];
    tables.production_step.push({ ...lot.key, step, finished_on: dateOf(day), entered, reworked, scrapped });
    entered -= scrapped;
  }
  move(plant, lot, day, entered, 'production', lot.key.lot_no);
};

const sell = (plant: Plant, day: number, care: number): void => {
  const { tables, r, later } = plant;
  const [item, customer, order_no] = [
    oneOf(r, demand),
    oneOf(r, customers),
    numberOf('SO', tables.sales_line),
  ];
  const [quantity, due] = [
    (item.demand === 1 ? 20 : 100) + r.int(item.demand === 1 ? 10 : 30) * 10,
    day + 5 + r.int(8),
  ];
  tables.sales_line.push({
    order_no,
    customer_no: customer.no,
    item_no: item.no,
    quantity,
    promised_on: dateOf(due),
  });
  const ship = (on: number, wanted: number): void =>
    later(on, () => {
      // Buyers accept only what has two months left.
      const [lot] = saleable(plant, item, on, 2);
      if (!lot) return ship(on + 2, wanted);
      const [part, delivery_no] = [Math.min(wanted, lot.left), numberOf('CK', tables.delivery)];
      const [line, state] = [{ delivery_no, line_no: 1 }, happens(r, 1) ? 'void' : 'posted'];
      tables.delivery.push({
        delivery_no,
        customer_no: customer.no,
        warehouse_code: item.warehouse,
        delivered_on: dateOf(on),
        state,
        user_id: 1,
      });
      tables.delivery_line.push({ ...line, item_no: item.no, quantity: part, price: item.price * 2 });
      tables.delivery_line_lot.push({ ...line, seq: 1, ...lot.key, quantity: part });
      tables.sales_delivery.push({ order_no, delivery_no });
      if (state === 'void') return ship(on, wanted);
      move(plant, lot, on, -part, 'delivery', delivery_no);
      const flaw = happens(r, 3 - 2.5 * care) ? r.int(3) : -1;
      const scan = {
        di: flaw === 0 ? withWrongDigit(item.di) : item.di,
        lot_no: lot.key.lot_no,
        expires_on: flaw === 1 ? null : dateOf(lot.expires),
      };
      if (flaw !== 2 && item.riskClass > 1) tables.udi_scan.push({ ...line, ...scan });
      // A sample that leaves without a buyer breaks the lot's trace.
      if (lot.left > 5 && happens(r, 0.1)) move(plant, lot, on, -5, 'delivery', 'sample');
      if (part < wanted) ship(on, wanted - part);
    });
  ship(happens(r, customer.flaws * (1.3 - care)) ? due + 1 + r.int(6) : due - r.int(3), quantity);
};

const assureQuality = (plant: Plant, day: number): void => {
  const { tables, lots, r, today } = plant;
  const item_no = oneOf(r, demand).no;
  const finished = (due: number, latePercent: number) =>
    ifPast(plant, happens(r, latePercent) ? due + 1 + r.int(40) : due - r.int(5));
  if (happens(r, 40)) {
    const category = r.pick(complaintCategories);
    const closed_on = finished(day + 20, category === '性能不符' ? 20 : 4);
    tables.complaint.push({
      complaint_no: numberOf('TS', tables.complaint),
      customer_no: oneOf(r, customers).no,
      item_no,
      category,
      due_on: dateOf(day + 20),
      closed_on,
    });
  }
  if (happens(r, 20)) {
    const done_on = finished(day + 45, 14);
    tables.capa.push({
      capa_no: numberOf('CA', tables.capa),
      source: r.pick(capaSources),
      first_due_on: dateOf(day + 45),
      done_on,
      effective: done_on === null ? null : happens(r, 85),
    });
  }
  if (happens(r, 12)) {
    const harm = happens(r, 3) ? 'death' : oneOf(r, ['serious', 'serious', 'minor']);
    tables.adverse_event.push({
      event_no: numberOf('AE', tables.adverse_event),
      item_no,
      harm,
      known_on: dateOf(day),
      reported_on: finished(day + (harm === 'death' ? 7 : 20), 4),
    });
  }
  if (weekdayOf(day) === 2 && day % 3 === 0) {
    const at = instantOn(r, day);
    tables.mock_recall.push({
      recall_no: numberOf('MR', tables.mock_recall),
      item_no,
      started_at: iso(at),
      accounted_at: day === today ? null : iso(at + (90 + r.int(210)) * 60_000),
    });
  }
  for (const { item, key, left } of lots.filter((lot) => lot.left > 0 && happens(r, 10))) {
    const counted = happens(r, 5) ? Math.max(0, left - 1 - r.int(40)) : left;
    tables.stock_count.push({
      ...key,
      location_code: `${item.warehouse}-01`,
      counted_on: dateOf(day),
      book_quantity: left,
      counted_quantity: counted,
    });
  }
};

const addMasterData = ({ tables, r, today }: Plant, first: number): void => {
  tables.app_user.push({
    id: 1,
    login: 'erp',
    name: '系统',
    department: '仓储部',
    enabled: true,
    created_at: iso(first * dayMs),
  });
  tables.unit.push({ code: 'PCS', name: '个', ratio: 1 });
  for (const item of [...devices, ...materials]) {
    const { no: item_no, name, riskClass: risk_class, price, shelfDays: shelf_life_days } = item;
    tables.item.push({
      item_no,
      name,
      risk_class,
      unit_code: 'PCS',
      udi_di: 'di' in item ? item.di : null,
      shelf_life_days,
      price,
      flags: '00000000',
      enabled: true,
    });
  }
  tables.warehouse.push(...warehouses);
  tables.location.push(
    ...warehouses.map(({ code }) => ({ code: `${code}-01`, warehouse_code: code, enabled: true })),
  );
  tables.supplier.push(...suppliers.map(({ no, name }) => ({ supplier_no: no, name })));
  tables.customer.push(
    ...customers.map(({ no, name }) => ({
      customer_no: no,
      name,
      kind: name.endsWith('院') ? 'hospital' : 'distributor',
    })),
  );
  for (const [holder_kind, holders] of Object.entries({
    supplier: suppliers,
    customer: customers,
    item: devices,
  }))
    for (const { no: holder_no } of holders)
      for (let from = first - r.int(365); from <= today; from += 365 + (happens(r, 25) ? 20 + r.int(70) : 0))
        tables.licence.push({
          holder_kind,
          holder_no,
          valid_from: dateOf(from),
          valid_until: dateOf(from + 364),
        });
};

/** `today` is in days since 1970. The rows cover `days` days up to it. */
export const operationsOf = ({
  seed,
  today,
  days = 800,
}: {
  seed: number;
  today: number;
  days?: number;
}): Tables => {
  const agenda = new Map<number, (() => void)[]>();
  const plant: Plant = {
    tables: Object.fromEntries(tableNames.map((name) => [name, [] as Row[]])) as Tables,
    lots: [],
    r: randomOf(seed, 'operations', 0),
    today,
    later: (day, work) => void (agenda.get(day) ?? agenda.set(day, []).get(day))?.push(work),
  };
  const first = today - days;
  addMasterData(plant, first);
  for (let day = first; day <= today; day++) {
    const care = (day - first) / days;
    if (weekdayOf(day) < 5) {
      purchase(plant, day);
      for (const item of devices)
        if (saleable(plant, item, day, 4).reduce((sum, lot) => sum + lot.left, 0) < item.demand * 900)
          produce(plant, item, day, care);
      for (let orders = 3 + plant.r.int(3); orders > 0; orders--) sell(plant, day, care);
      assureQuality(plant, day);
    }
    for (const work of agenda.get(day) ?? []) work();
    plant.lots = plant.lots.filter(({ left }) => left > 0);
  }
  return plant.tables;
};
