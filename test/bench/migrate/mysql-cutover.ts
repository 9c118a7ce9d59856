/** MariaDB is cut over into another MySQL schema and rolled back, through the whole product and under a steady writer. */
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import {
  endSession,
  type MysqlSession,
  openSession,
  textRows,
} from '@perennial/connectors/database/mysql/session';
import { mariadbMissing, startMariadb, type TestMariadb } from '@perennial/connectors/testing/mariadb';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Say } from '../part.ts';
import { startMariadbItems } from './mariadb.ts';
import { type Product, phaseLine, secondsLine, startProduct, withoutCountdown } from './stack.ts';

const newSchema = [
  'CREATE TABLE shelf (id smallint unsigned PRIMARY KEY, name varchar(40))',
  `CREATE TABLE material (id bigint AUTO_INCREMENT PRIMARY KEY, tenant int NOT NULL DEFAULT 1, code varchar(30) NOT NULL UNIQUE, name text NOT NULL,
    qty decimal(20,6), price decimal(20,2), made date, at datetime(3), enabled tinyint, maker varchar(60), standard varchar(60), class bigint,
    shelf smallint unsigned, remark text, weight bigint, udi varchar(20), saved timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,
    FOREIGN KEY (shelf) REFERENCES shelf (id) ON DELETE SET NULL)`,
];

const ofSource = 'SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, TRIGGER';
const writesPerSecond = 50;

/** `url` has the documented privileges. */
type System = { erp: MysqlSession; table: string; url: string };

const openSystem = async (adminUrl: string, table: string, privileges: string): Promise<System> => {
  const { client: erp, address } = await openSession(adminUrl);
  await textRows(erp, 'SET SESSION TRANSACTION READ WRITE');
  for (const user of ["migrator@'%'", 'migrator@localhost']) {
    await textRows(erp, `CREATE USER ${user} IDENTIFIED BY 'p4ss'`);
    await textRows(erp, `GRANT ${privileges} ON ${address.database}.* TO ${user}`);
  }
  return { erp, table, url: `mysql://migrator:p4ss@${new URL(adminUrl).host}/${address.database}` };
};

/** An ERP that asks which system is in service when a write is refused. It remembers what each acknowledged write has left. */
const steadyWriter = (old: System, fresh: System, rows: number) => {
  const weights = new Map<number, number | undefined>();
  const acknowledged = new Map<System, number>();
  let system = old;
  let n = 0;
  const writeOne = async (): Promise<void> => {
    const id = n % 3 === 0 ? rows + n + 1 : 1 + ((n * 7_919) % rows);
    const before = weights.has(id) ? weights.get(id) : id * 1_000;
    const [sql, after] =
      [
        [
          `INSERT INTO ${system.table} (id, code, name, weight) VALUES (${id}, 'N${id}', 'new', 0)`,
          0,
        ] as const,
        [
          `UPDATE ${system.table} SET weight = weight + 1 WHERE id = ${id}`,
          before === undefined ? before : before + 1,
        ] as const,
      ][n % 3] ?? ([`DELETE FROM ${system.table} WHERE id = ${id}`, undefined] as const);
    try {
      await textRows(system.erp, sql);
    } catch (error) {
      if (!/takes no writes|not in service/.test(`${error}`)) throw error;
      const [alias] = await textRows(fresh.erp, 'SELECT side FROM perennial_alias');
      system = alias?.[0] === 'target' ? fresh : old;
      return;
    }
    weights.set(id, after);
    acknowledged.set(system, (acknowledged.get(system) ?? 0) + 1);
    n += 1;
  };
  return {
    acknowledged,
    /** Writes for as long as `work` takes. */
    async during<T>(work: Promise<T>): Promise<T> {
      let isOver = false;
      const writing = async (): Promise<void> => {
        while (!isOver) await Promise.all([writeOne(), sleep(1_000 / writesPerSecond)]);
      };
      const ended = work.finally(() => {
        isOver = true;
      });
      return (await Promise.all([ended, writing()]))[0];
    },
    /** Throws unless plain SQL finds each acknowledged write exactly once. */
    async check({ erp, table }: System): Promise<void> {
      let [count, sum] = [rows, (1_000 * rows * (rows + 1)) / 2];
      for (const [id, weight] of weights) {
        count += Number(weight !== undefined) - Number(id <= rows);
        sum += (weight ?? 0) - (id <= rows ? id * 1_000 : 0);
      }
      const touched = [...weights].filter(([, weight]) => weight !== undefined).sort(([a], [b]) => a - b);
      const found = [
        ...(await textRows(erp, `SELECT COUNT(*), SUM(weight) FROM ${table}`)),
        ...(await textRows(
          erp,
          `SELECT id, weight FROM ${table} WHERE id IN (${[...weights.keys()]}) ORDER BY id`,
        )),
      ];
      if (
        !isDeepStrictEqual(
          found.map((row) => row.map(Number)),
          [[count, sum], ...touched],
        )
      )
        throw new Error(`${table} lacks acknowledged writes: it has ${found[0]} for ${[count, sum]}`);
    },
  };
};

type Options = {
  rows: number;
  startTarget: () => Promise<TestMariadb>;
  settings?: Record<string, string>;
  /** Both databases are reached through the site agent. */
  viaAgent?: boolean;
  /** Wraps the cutover, and then the rollback. */
  around?: (
    work: () => Promise<MigrationRecord>,
    product: Product,
    run: MigrationRecord,
    newErp: MysqlSession,
  ) => Promise<MigrationRecord>;
};

export const cutOverAndBack = async (
  { rows, startTarget, settings, viaAgent, around = (work) => work() }: Options,
  say: Say,
) => {
  await using closing = new AsyncDisposableStack();
  const source = closing.adopt(await startMariadbItems(rows), ({ stop }) => stop());
  const target = closing.adopt(await startTarget(), ({ stop }) => stop());
  const staging = closing.adopt(await startPostgres(['-c', 'max_wal_size=8GB']), ({ stop }) => stop());
  const old = closing.adopt(await openSystem(source.url, 'item', ofSource), ({ erp }) => endSession(erp));
  const fresh = closing.adopt(
    await openSystem(target.url(), 'material', `${ofSource}, ALTER, CREATE TEMPORARY TABLES`),
    ({ erp }) => endSession(erp),
  );
  for (const sql of newSchema) await textRows(fresh.erp, sql);
  const route = viaAgent ? '?agent=acme-suzhou' : '';
  const connections = {
    OLD: old.url + route,
    NEW: fresh.url + route,
    PERENNIAL_STAGING_URL: staging.url,
    ...settings,
  };
  const product = closing.adopt(await startProduct(connections), ({ stop }) => stop());
  if (viaAgent)
    closing.adopt(await product.startAgent([old, fresh].map(({ url }) => new URL(url).host)), ({ stop }) =>
      stop(),
    );

  const plan = withoutCountdown(await product.draft('OLD', 'NEW', '--pair', 'item=material'));
  const writer = steadyWriter(old, fresh, rows);
  const no = await product.start({ ...plan, rehearsals: { count: Number(rows < 10_000) } });
  const ready = await writer.during(product.until(no, ({ phase }) => phase === 'go-no-go'));
  const live = await writer.during(around(() => product.cutOver(no), product, ready, fresh.erp));
  say(`${rows} rows: ${phaseLine(live)}; in the freeze ${secondsLine(await product.stepSeconds(live))}`);
  await writer.during(sleep(3_000));
  await writer.check(fresh);
  if (!writer.acknowledged.has(fresh)) throw new Error('the new system has taken no writes');
  if (rows < 10_000) await product.prove(no);
  const back = await writer.during(around(() => product.rollBack(no), product, live, fresh.erp));
  say(`rollback: ${secondsLine(await product.stepSeconds(back))}`);
  await writer.during(sleep(1_000));
  await writer.check(old);
  return { live, back, peakMb: product.copyWorkerPeakMb() };
};

/** Once with a tenth of the rows, and once with all. */
export const mysqlCutover = async (rows: number, say: Say): Promise<Result[]> => {
  if (mariadbMissing) {
    say('Cutover into MySQL: not measured, mariadbd not installed');
    return [];
  }
  const measure = async (count: number) => {
    const startTarget = () =>
      startMariadb(['--skip-log-bin', '--innodb-buffer-pool-size=1G', '--innodb-log-file-size=512M']);
    const { live, back, peakMb } = await cutOverAndBack({ rows: count, startTarget }, say);
    return {
      cutover: (live.cutover?.downtimeMs ?? Number.NaN) / 1_000,
      rollback: (back.rollback?.downtimeMs ?? Number.NaN) / 1_000,
      peakMb,
    };
  };
  const [small, large] = [await measure(rows / 10), await measure(rows)];
  const atMost = (target: number) => ({ op: '<=', target }) as const;
  return [
    resultOf('mysql_downtime', [large.cutover], 's', atMost(5)),
    resultOf('mysql_downtime_growth', [large.cutover / small.cutover], 'x', atMost(1.5)),
    resultOf('mysql_rollback_downtime', [large.rollback], 's', atMost(5)),
    resultOf('mysql_rollback_downtime_tenth', [small.rollback], 's'),
    resultOf('mysql_worker_rss', [large.peakMb], 'MB', atMost(300)),
  ];
};
