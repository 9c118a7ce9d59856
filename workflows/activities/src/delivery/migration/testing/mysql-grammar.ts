/** Seeded tables and sequences. Source: MySQL and MariaDB reference manuals, "CREATE TABLE" and "CREATE SEQUENCE". */
import { sample } from '@perennial/testkit/sample';
import * as fc from 'fast-check';
import { type MysqlType, mysqlTypes } from './mysql-types.ts';

/** Over the column `$`, with the type of their result. */
const formulas = {
  number: [
    ['decimal(60,3)', '$ * 0.17'],
    ['decimal(60,3)', '$ / 3'],
    ['decimal(60,3)', 'round($) % 4'],
    ['int', '$ between 1 and 7'],
    ['varchar(80)', "concat('单', $)"],
    ['varchar(80)', "case when $ > 2 then '高' when $ is null then '' end"],
  ],
  text: [
    ['int', 'length($)'],
    ['int', "$ = 'Y'"],
    ['int', "$ like 'it%'"],
    ['int', "$ < 'Z'"],
    ['varchar(80)', 'upper(left($, 2))'],
    ['varchar(80)', 'substr($, -2)'],
    ['varchar(80)', "concat(ifnull($, '-'), '|')"],
    ['varchar(80)', "concat_ws('-', $, 'x')"],
  ],
  date: [
    ['int', 'year($) * 100 + month($)'],
    ['int', "datediff($, '2020-01-01')"],
    ['int', 'weekday($)'],
  ],
} as const;

/** Every value of a type passes these checks. `probes` are tried against them. */
const checks = {
  number: {
    clauses: ['$ <> 3', '$ not between 3 and 6', 'not ($ in (3, 4) or $ = 5)'],
    probes: ['3', '5', '8'],
  },
  text: {
    clauses: ["$ not in ('No', 'X')", "$ not like 'n_'", 'char_length($) <> 3'],
    probes: ["'nO'", "'x'", "'NO '"],
  },
  date: { clauses: ['year($) <> 2020', "$ <> '2020-01-01'"], probes: ["'2020-01-01'", "'2020-01-02'"] },
};

export type RandomTable = {
  name: string;
  ddl: string;
  /** The `n`th of four rows. */
  insert: (n: number) => string;
  /** The columns that can be written, without the key. */
  written: string[];
  columns: { name: string; print: MysqlType['print'] }[];
  checks: { name: string; column: string; probes: string[] }[];
};

export const randomMysql = (isMariadb: boolean, seed: number, count: number) => {
  const numbers = sample(fc.nat(), 300 * count, seed);
  const pick = <T>(list: readonly T[]): T => {
    const one = list[(numbers.pop() ?? Number.NaN) % list.length];
    if (one === undefined) throw new RangeError('nothing to pick from');
    return one;
  };
  const maybe = (sql: string): string => pick([sql, '', '']);
  const groups = mysqlTypes(isMariadb);

  const aTable = (name: string): RandomTable => {
    const key = pick(pick(groups).filter(({ isKey }) => isKey));
    const types = [...groups, pick(groups)].map((group) => pick(group));
    const written = types.map((_, i) => pick([`c${i}`, `列${i}`]));
    const lines = [
      `id ${key.sql} NOT NULL`,
      'n int NOT NULL',
      pick(['PRIMARY KEY (id)', 'PRIMARY KEY (n DESC, id)', 'UNIQUE KEY (id)']),
    ];
    const table: Pick<RandomTable, 'columns' | 'checks'> = {
      columns: [{ name: 'id', print: key.print }],
      checks: [],
    };
    for (const [i, { sql, values, print, family, isKey }] of types.entries()) {
      const column = written[i] ?? '';
      const value = /text|blob|json|point|geometry/.test(sql)
        ? `(${pick(values.slice(0, 2))})`
        : pick(values);
      lines.push(
        `${column} ${sql} ${pick(['NULL', `NULL DEFAULT ${value}`, `NOT NULL DEFAULT ${value}`])} ${maybe('INVISIBLE')} ${maybe("COMMENT '注'")}`,
      );
      table.columns.push({ name: column, print });
      if (isKey)
        lines.push(maybe(`KEY (${column} ${maybe('DESC')}) ${maybe(isMariadb ? 'IGNORED' : 'INVISIBLE')}`));
      // MariaDB refuses expressions whose result depends on how char(n) is padded.
      if (family === undefined || sql.startsWith('char')) continue;
      if (maybe('generated')) {
        const [type, formula] = pick<readonly [string, string]>(formulas[family]);
        lines.push(`g${i} ${type} AS (${formula.replaceAll('$', column)}) ${pick(['STORED', 'VIRTUAL'])}`);
        table.columns.push({ name: `g${i}`, print: ['$', '$'] });
      }
      if (maybe('check')) {
        lines.push(
          `CONSTRAINT ${name}_check${i} CHECK (${pick(checks[family].clauses).replaceAll('$', column)})`,
        );
        table.checks.push({ name: `${name}_check${i}`, column, probes: checks[family].probes });
      }
    }
    const partitions = /point|geometry|inet|uuid/.test(lines.join())
      ? ''
      : 'PARTITION BY KEY (id) PARTITIONS 2';
    const options = pick([
      '',
      'ENGINE = MyISAM',
      'ROW_FORMAT = COMPRESSED KEY_BLOCK_SIZE = 8',
      'STATS_PERSISTENT = 0 MAX_ROWS = 100',
      partitions,
      isMariadb ? 'ENGINE = Aria' : "COMMENT '表'",
    ]);
    const ddl = `CREATE TABLE ${name} (${lines.filter(Boolean).join(', ')}) ${options}`;
    return {
      ...table,
      name,
      written,
      // MySQL has descending indexes only in InnoDB.
      ddl: options.includes('MyISAM') ? ddl.replaceAll('DESC', '') : ddl,
      insert: (n) =>
        `INSERT INTO ${name} (n, id, ${written}) VALUES (${n}, ${[key, ...types].map(({ values }) => values[n] ?? 'DEFAULT')})`,
    };
  };

  const aSequence = (name: string): string => {
    const range = pick([
      'START WITH 1001 INCREMENT BY 2',
      'INCREMENT BY -3',
      'MINVALUE -5 MAXVALUE 9000 START = 0',
      'MAXVALUE 3 CYCLE',
      'INCREMENT = 0',
    ]);
    return `CREATE SEQUENCE ${name} ${range} ${pick(['NOCACHE', 'CACHE 1'])}`;
  };

  return {
    tables: Array.from({ length: count }, (_, i) => aTable(`t${i}`)),
    sequences: isMariadb ? ['s0', 's1', 's2'].map((name) => ({ name, ddl: aSequence(name) })) : [],
  };
};
