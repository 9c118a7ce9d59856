/** A small ERP, old and new: what every kind of source holds, and the plan that moves it. */
import type {
  ConnectionName,
  Plan,
  Source,
  TablePlan,
} from '@perennial/domain/delivery/migration/plan/rules';

export type Rows = (string | null)[][];
export type Tables = Record<'unit' | 'item' | 'stock', Rows>;

/** In the order of the new system's columns. */
export const columnsOf = {
  unit: ['code', 'name'],
  item: ['id', 'name', 'price', 'unit_code', 'made_on'],
  stock: ['item_id', 'lot', 'quantity'],
} as const satisfies Record<keyof Tables, readonly string[]>;

/** Ids beyond 2^53, and characters whose second byte in GBK is a backslash or a bar. */
const idOf = (i: number): string => `${9_007_199_254_740_992n + BigInt(i)}`;

export const smallErp = (items: number): Tables => ({
  unit: [
    ['box', '盒'],
    ['piece', '乗亅'],
  ],
  item: Array.from({ length: items }, (_, i) => [
    idOf(i),
    `无菌手术包 ${i}`,
    `${i}.${`${i % 1_000_000}`.padStart(6, '0')}`,
    i % 2 === 0 ? 'box' : 'piece',
    i % 7 === 0 ? null : `2026-0${1 + (i % 9)}-1${i % 10}`,
  ]),
  stock: Array.from({ length: items * 2 }, (_, i) => [idOf(i >> 1), `批-${i % 2}`, `${i}.50`]),
});

export const newErp = [
  'CREATE TABLE unit (code varchar(10) PRIMARY KEY, name varchar(40) NOT NULL)',
  `CREATE TABLE item (id numeric(20) PRIMARY KEY, name varchar(80) NOT NULL, price numeric(18,6) NOT NULL,
     unit_code varchar(10) NOT NULL REFERENCES unit, made_on date)`,
  `CREATE TABLE stock (item_id numeric(20) REFERENCES item, lot varchar(40), quantity numeric(12,2) NOT NULL,
     PRIMARY KEY (item_id, lot))`,
];

const table = (name: keyof Tables, rules: Partial<TablePlan> = {}): TablePlan => ({
  name,
  from: `t_${name}`,
  to: name,
  columns: columnsOf[name].map((to) => ({
    to,
    value: { from: to },
    // Files know no NOT NULL.
    ...(to === 'made_on'
      ? {}
      : {
          rules: [
            {
              id: `${name}.${to}.there`,
              action: 'reject' as const,
              unless: { not: { null: { from: '$value' } } },
            },
          ],
        }),
  })),
  ...rules,
});

export const planFor = (source: Source, target: ConnectionName): Plan => ({
  version: 3,
  name: `small ERP from ${source.kind}`,
  site: 'acme-shanghai',
  source,
  target: { kind: 'postgres', connection: target },
  chunk: { rows: 40, lanes: 2 },
  tables: [
    table('unit'),
    table('item'),
    table('stock', {
      rules: [
        {
          id: 'stock.quantity.positive',
          action: 'reject',
          unless: { check: 'positive', value: { from: 'quantity' } },
        },
      ],
    }),
  ],
  verify: {
    level: 'L2',
    invariants: [
      {
        id: 'stocked-items',
        title: { zh: '每个物料都有库存', en: 'Every item is in stock' },
        target: 'SELECT id FROM item WHERE NOT EXISTS (SELECT FROM stock WHERE item_id = id)',
      },
    ],
  },
  rehearsals: { count: 1 },
  approvals: { load: 'change', goNoGo: 'change', waive: 'change' },
  cutover: {
    checklist: [{ id: 'backup', title: 'Backup' }],
    countdownMs: 10,
    freezeMs: 120_000,
    reverseWindowMs: 3_600_000,
    smoke: [{ id: 'items', sql: 'SELECT 1 FROM item LIMIT 1' }],
  },
});
