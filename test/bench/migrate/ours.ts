/** A whole table through the engine: chunks, mapping with rules, two lanes, and the checksums of both sides. */
import { applyDelta } from '@perennial/connectors/database/delta/apply-delta';
import { openDelta } from '@perennial/connectors/database/delta/open-delta';
import { sameKey } from '@perennial/connectors/database/delta/target-key';
import { beginTable } from '@perennial/connectors/database/ledger/begin-table';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { runLane } from '@perennial/connectors/database/load/run-lane';
import { mysqlSource } from '@perennial/connectors/database/mysql/source';
import { introspect } from '@perennial/connectors/database/postgres/introspect';
import { openSession } from '@perennial/connectors/database/postgres/session';
import { postgresSource } from '@perennial/connectors/database/postgres/source';
import { type VerifyTable, verifyTable } from '@perennial/connectors/database/verify/verify-table';
import { verifyTouched } from '@perennial/connectors/database/verify/verify-touched';
import { verifyWhole } from '@perennial/connectors/database/verify/verify-whole';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { mapperOf } from '@perennial/domain/delivery/migration/row/mapper';
import { verdictOf } from '@perennial/domain/delivery/migration/verdict/rules';
import { columns, type World } from './world.ts';

const planOf = (mode: 'copy' | 'upsert'): TablePlan => ({
  name: 'item',
  from: 'item',
  to: 'item',
  mode,
  columns: columns.map((to) => ({
    to,
    value: { from: to },
    ...(to === 'name' || to === 'maker'
      ? { rules: [{ id: `item.${to}.trim`, action: 'fix', fix: 'trim' } as const] }
      : {}),
    ...(to === 'code'
      ? {
          rules: [
            {
              id: 'item.code.form',
              action: 'reject',
              unless: { matches: { value: { from: '$value' }, pattern: '^C[0-9]{9}$' } },
            } as const,
          ],
        }
      : {}),
  })),
});

const lanes = 2;
const never = new AbortController().signal;

export type Job = { source: string; target: string; mode: 'copy' | 'upsert'; verify: boolean };
export type Ours = { loadS: number; verifyS: number; verdict: string };

export const migrateTable = async ({ source: from, target, mode, verify }: Job): Promise<Ours> => {
  const sessions: Awaited<ReturnType<typeof openSession>>[] = [];
  const open = async () => {
    const session = await openSession({ connectionString: target, name: 'bench', schema: 'public' });
    sessions.push(session);
    return session;
  };
  const source = await (from.startsWith('mysql:') ? mysqlSource : postgresSource)({ connectionString: from });
  try {
    const ledger = await open();
    await createLedger(ledger);
    const { engine, tables } = await source.introspect();
    const info = tables.find((one) => one.name === 'item');
    if (info === undefined) throw new Error('there is no table to read');
    const mapper = mapperOf({
      table: planOf(mode),
      source: info,
      targets: (await introspect(ledger, 'public')).tables,
      engine,
    });
    const spec = { table: 'item', columns: mapper.sourceColumns, key: ['id'] };
    const [main] = mapper.writes;
    const shared = {
      run: 'bench',
      name: 'item',
      source,
      spec,
      mapper,
      schema: 'public',
      writes: [{ ...main, mode }] as const,
      signal: never,
    };
    const began = performance.now();
    await beginTable(ledger, source, {
      run: 'bench',
      name: 'item',
      planHash: 'a'.repeat(64),
      spec,
      rows: info.rows,
    });
    const sides = await Promise.all(
      Array.from({ length: lanes }, async () => ({ target: await open(), ledger: await open() })),
    );
    await Promise.all(
      sides.map((side, i) =>
        runLane({ ...shared, ...side, collisions: 'quarantine', owner: `lane ${i}`, leaseMs: 60_000 }),
      ),
    );
    const loaded = performance.now();
    const checks = verify
      ? await verifyTable({ ...shared, target: ledger, connect: open, level: 'L1', merges: false })
      : [];
    const ended = performance.now();
    return {
      loadS: (loaded - began) / 1000,
      verifyS: (ended - loaded) / 1000,
      verdict: verify ? verdictOf(checks) : 'not asked',
    };
  } finally {
    await Promise.all(sessions.map((session) => session.end()));
    await source.close();
  }
};

/** The gate as it looks at the copied table, down to rows and columns. */
const withGate = async <T>(world: World, work: (gate: VerifyTable) => Promise<T>): Promise<T> => {
  const target = await openSession({ connectionString: world.urls.target, name: 'bench', schema: 'public' });
  const source = await postgresSource({ connectionString: world.urls.source });
  try {
    const [from] = (await source.introspect()).tables.filter((one) => one.name === 'item');
    if (from === undefined) throw new Error('there is no table to read');
    const mapper = mapperOf({
      table: planOf('copy'),
      source: from,
      targets: (await introspect(target, 'public')).tables,
      engine: 'postgres',
    });
    const [main] = mapper.writes;
    return await work({
      run: 'bench',
      name: 'item',
      level: 'L2',
      source,
      spec: { table: 'item', columns: mapper.sourceColumns, key: ['id'] },
      mapper,
      target,
      schema: 'public',
      writes: [{ ...main, mode: 'copy' }],
      merges: false,
      signal: never,
    });
  } finally {
    await Promise.all([target.end(), source.close()]);
  }
};

/** Seconds from the question to the row and column, after one digit was changed. */
export const findDigit = (world: World): Promise<{ seconds: number; evidence: string }> =>
  withGate(world, async (gate) => {
    await world.target.query('UPDATE item SET price = price + 0.01 WHERE id = $1', [
      Math.floor(world.rows * 0.77),
    ]);
    const began = performance.now();
    const checks = await verifyTable(gate);
    return { seconds: (performance.now() - began) / 1000, evidence: checks.at(-1)?.evidence ?? '' };
  });

/** Seconds that the table takes while everybody waits, after one row in `every` was changed; and before, when it is read whole. */
export const behindFreeze = (
  world: World,
  every: number,
): Promise<{ wholeS: number; touchedS: number; evidence: string }> =>
  withGate(world, async (gate) => {
    const began = performance.now();
    await verifyWhole(gate);
    const wholeS = (performance.now() - began) / 1000;
    const { rows } = await world.source.query<{ id: string }>(
      'UPDATE item SET price = price + 1 WHERE id % $1 = 0 RETURNING id',
      [every],
    );
    const changes = rows.map(({ id }) => ({ table: 'item', key: [`${id}`], op: 'update' }) as const);
    const { run, name, schema, source, signal } = gate;
    const table = { ...gate, from: ['item'], keyOf: sameKey, collisions: 'quarantine' } as const;
    const delta = await openDelta(gate.target, { run, schema, owner: name, tables: [table] });
    await applyDelta(delta, { source, signal }, changes);
    const frozen = performance.now();
    const checks = await verifyTouched(gate);
    return {
      wholeS,
      touchedS: (performance.now() - frozen) / 1000,
      evidence: checks.at(-1)?.evidence ?? '',
    };
  });
