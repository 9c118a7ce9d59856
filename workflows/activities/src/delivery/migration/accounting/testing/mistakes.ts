/** A generated old system, its correct mapping, and the ordinary mistakes that a consultant could make in it. */

/** `pick(n)` returns a whole number below n. */
export const oldSystem = (pick: (n: number) => number): string => {
  const rows = (count: number, row: (id: number) => string): string =>
    Array.from({ length: count }, (_, i) => `(${row(i + 1)})`).join(', ');
  const oneOf = (...values: string[]): string => values[pick(values.length)] ?? 'null';
  const money = (): string => `${pick(9_000)}.${pick(90) + 10}`;
  return `
    create table t_unit (fcode varchar(9) primary key, fname varchar(9) unique);
    insert into t_unit values ('PCS', '支'), ('BOX', '盒');
    create table t_item (fid int primary key, funit varchar(9), fgrams int, fdeleted char(1));
    insert into t_item values ${rows(12, (id) => `${id}, ${oneOf("'PCS'", "'BOX'")}, ${pick(5_000) + 1}, ${oneOf("'0'", "'0'", 'null')}`)};
    create table t_customer (fid int primary key, fname varchar(9));
    insert into t_customer values ${rows(4, (id) => `${id}, '医院${id}'`)};
    create table t_contact (fid int primary key, fcust int);
    insert into t_contact values ${rows(5, (id) => `${id}, ${pick(4) + 1}`)};
    create table t_invoice (fid int primary key, fcust int, famount decimal(12,2), fstate char(1));
    insert into t_invoice values ${rows(20, (id) => `${id}, ${(id % 4) + 1}, ${pick(3) ? money() : 500}, ${oneOf("'A'", "'B'", 'null')}`)};
    create table t_stock (fid int primary key, fitem int not null, flot varchar(9) not null, fqty decimal(12,2));
    insert into t_stock values ${rows(10, (id) => `${id}, ${pick(4) + 1}, 'L${id}', ${pick(3) * 50 + 50}`)};
    create table t_deposit (fid int primary key, fcust int not null, fprepaid decimal(12,2), fdebit decimal(12,2), fcredit decimal(12,2));
    insert into t_deposit values ${rows(6, (id) => `${id}, ${(id % 4) + 1}, ${money()}, ${money()}, -${money()}`)};
    create table t_ledger (faccount varchar(9) primary key, fclosing varchar(20));
    insert into t_ledger values ('1122', '9,000.00');
    create view v_ledger as select faccount, cast(fclosing as decimal(12,2)) as fclosing from t_ledger;
    create view v_deposit as select c.fid, sum(d.fdebit) as fdebit, sum(d.fcredit) as fcredit
      from t_customer c join t_deposit d on d.fcust = c.fid group by c.fid;
    create view v_per_contact as select d.fcust as fid, sum(d.fdebit) as fdebit, sum(d.fcredit) as fcredit
      from t_deposit d join t_contact k on k.fcust = d.fcust group by d.fcust;
    create view v_over_view as select fid, fdebit, fcredit from v_per_contact;
    create view v_filtered as select fcust as fid, sum(fdebit) as fdebit, sum(fcredit) as fcredit from t_deposit where fid > 1 group by fcust;
    create view v_largest as select fcust as fid, max(fdebit) as fdebit, sum(fcredit) as fcredit from t_deposit group by fcust`;
};

export const newSystem = `
  create table item (id int primary key, unit text, grams numeric(14,3));
  create table receivable (customer int primary key, name text, owed numeric(14,2), prepaid numeric(14,2));
  create table turnover (customer int, debit numeric, credit numeric);
  create table stock (item int, lot text, qty numeric(14,2), primary key (item, lot))`;

export const correctMapping = `
queries:
  - name: owed
    sql: SELECT c.fid, c.fname, sum(i.famount) AS fowed FROM t_customer c JOIN t_invoice i ON i.fcust = c.fid GROUP BY c.fid, c.fname
  - { name: deposits, from: t_deposit, groupBy: [fcust], sum: [fprepaid] }
verify: { totals: [] }
tables:
  - name: turnover
    from: v_deposit
    key: [fid]
    to: turnover
    upsertKey: []
    columns: [{ to: customer, value: { from: fid } }, { to: debit, value: { from: fdebit } }, { to: credit, value: { from: fcredit } }]
  - name: items
    from: t_item
    where: coalesce(fdeleted, '0') <> '1'
    to: item
    columns:
      - { to: id, value: { from: fid } }
      - { to: unit, value: { lookup: { table: t_unit, key: [{ from: funit }], value: fname, else: "null" } } }
      - { to: grams, value: { from: fgrams } }
  - name: receivables
    from: owed
    to: receivable
    columns:
      - { to: customer, value: { from: fid } }
      - { to: name, value: { from: fname } }
      - { to: owed, value: { from: fowed } }
      - { to: prepaid, value: { lookup: { table: deposits, by: [fcust], key: [{ from: fid }], value: fprepaid, else: "null" } } }
  - name: stock
    from: t_stock
    to: stock
    mergeOn: [item, lot]
    columns:
      - { to: item, value: { from: fitem } }
      - { to: lot, value: { from: flot } }
      - { to: qty, value: { from: fqty } }
`;

/** Each replaces one piece of the mapping. `names` is what the finding or the summary must then mention. */
type Mistake = [right: string, wrong: string, names: string];

/** These lose or change an amount without the plan saying so. */
export const mistakes = {
  join: [
    ['GROUP BY', 'JOIN t_contact k ON k.fcust = c.fid GROUP BY', 't_invoice'],
    ['GROUP BY', 'LEFT JOIN t_contact k ON k.fcust = c.fid GROUP BY', 't_invoice'],
    ['i.fcust = c.fid', 'i.fid = c.fid', 't_invoice'],
    [
      'JOIN t_invoice i',
      'JOIN (SELECT v.* FROM t_invoice v, t_contact k WHERE k.fcust = v.fcust) i',
      't_invoice',
    ],
  ],
  filter: [
    ['GROUP BY', "WHERE i.fstate <> 'X' GROUP BY", 't_invoice'],
    ['GROUP BY', "AND i.fstate = 'A' GROUP BY", 't_invoice'],
    ['GROUP BY c.fid, c.fname', 'GROUP BY c.fid, c.fname ORDER BY c.fid LIMIT 3', 'could not be traced'],
  ],
  merge: [
    ['{ from: flot }', '{ replace: { in: { from: flot }, pattern: "[0-9]", with: "" } }', 't_stock'],
    ['sum(i.famount)', 'sum(DISTINCT i.famount)', 't_invoice'],
    ['sum(i.famount)', 'max(i.famount)', 't_invoice'],
  ],
  formula: [['sum(i.famount)', 'sum(i.famount) * 100', 't_invoice']],
  view: ['v_per_contact', 'v_over_view', 'v_filtered', 'v_largest'].map(
    (view): Mistake => ['from: v_deposit', `from: ${view}`, 't_deposit'],
  ),
  lookup: [
    ['key: [{ from: fid }]', 'key: [{ concat: [{ from: fid }, { constant: "0" }] }]', 'deposits'],
    ['key: [{ from: fid }]', 'key: [{ constant: "1" }]', 'deposits'],
    ['table: deposits, by: [fcust]', 'table: t_deposit, by: [fid]', 't_deposit'],
  ],
  crossing: [
    [
      '{ from: fdebit } }, { to: credit, value: { from: fcredit }',
      '{ from: fcredit } }, { to: credit, value: { from: fdebit }',
      'fcredit → debit',
    ],
  ],
} satisfies Record<string, Mistake[]>;

/** These are stated in the signed plan, or change no amount. They lead the signers' summary. */
export const statedMistakes = {
  filter: [["coalesce(fdeleted, '0')", 'fdeleted', 't_item']],
  unit: [
    ['{ from: fgrams }', '{ convert: { of: { from: fgrams }, factor: "0.001", scale: 3 } }', 't_item'],
    ['{ from: fqty }', '{ convert: { of: { from: fqty }, factor: "12", scale: 2 } }', 't_stock'],
  ],
  lookup: [
    ['table: t_unit,', 'table: t_unit, by: [fname],', 't_item funit'],
    ['[{ from: funit }]', '[{ concat: [{ from: funit }, { from: fid }] }]', 't_item funit'],
  ],
} satisfies Record<string, Mistake[]>;
