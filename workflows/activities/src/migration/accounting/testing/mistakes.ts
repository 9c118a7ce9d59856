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
    insert into t_stock values ${rows(10, (id) => `${id}, ${pick(4) + 1}, 'L${id}', ${pick(3) * 50 + 50}`)}`;
};

export const newSystem = `
  create table item (id int primary key, unit text, grams numeric(14,3));
  create table receivable (customer int primary key, name text, owed numeric(14,2));
  create table stock (item int, lot text, qty numeric(14,2), primary key (item, lot))`;

export const correctMapping = `
queries:
  - name: owed
    sql: SELECT c.fid, c.fname, sum(i.famount) AS fowed FROM t_customer c JOIN t_invoice i ON i.fcust = c.fid GROUP BY c.fid, c.fname
tables:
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
  - name: stock
    from: t_stock
    to: stock
    mergeOn: [item, lot]
    columns:
      - { to: item, value: { from: fitem } }
      - { to: lot, value: { from: flot } }
      - { to: qty, value: { from: fqty } }
`;

/** Each replaces one piece of the mapping. `names` is what the first line of the summary must then mention. */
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
    ["coalesce(fdeleted, '0')", 'fdeleted', 't_item'],
    ['GROUP BY', "WHERE i.fstate <> 'X' GROUP BY", 't_invoice'],
    ['GROUP BY', "AND i.fstate = 'A' GROUP BY", 't_invoice'],
    ['GROUP BY c.fid, c.fname', 'GROUP BY c.fid, c.fname ORDER BY c.fid LIMIT 3', 'could not be traced'],
  ],
  merge: [
    ['{ from: flot }', '{ replace: { in: { from: flot }, pattern: "[0-9]", with: "" } }', 't_stock'],
    ['sum(i.famount)', 'sum(DISTINCT i.famount)', 't_invoice'],
    ['sum(i.famount)', 'max(i.famount)', 't_invoice'],
  ],
  unit: [
    ['{ from: fgrams }', '{ convert: { of: { from: fgrams }, factor: "0.001", scale: 3 } }', 't_item'],
    ['{ from: fqty }', '{ convert: { of: { from: fqty }, factor: "12", scale: 2 } }', 't_stock'],
    ['sum(i.famount)', 'sum(i.famount) * 100', 't_invoice'],
  ],
  lookup: [
    ['table: t_unit,', 'table: t_unit, by: [fname],', 't_item funit'],
    ['[{ from: funit }]', '[{ concat: [{ from: funit }, { from: fid }] }]', 't_item funit'],
  ],
} satisfies Record<string, [right: string, wrong: string, names: string][]>;
