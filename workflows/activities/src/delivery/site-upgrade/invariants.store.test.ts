import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runCheck } from '@perennial/connectors/checks/run';
import { stockDatabases } from '@perennial/connectors/testing/stock-databases';
import { journalTarget } from '@perennial/connectors/upgrade/journal/open';
import { localShell } from '@perennial/connectors/upgrade/shell/local';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { compareAll, measureAll, measuredIn } from './checks.ts';

let store: Store;
let folder: string;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase() });
  folder = await mkdtemp(join(tmpdir(), 'perennial-invariants-'));
});
afterAll(() => Promise.all([store.close(), rm(folder, { recursive: true })]));

const siteOf = (probed) => ({
  probed,
  record: { tenant: 'north', upgrade: 'U-1', site: 'plant' },
  invariantRows: store.siteUpgrades.invariantRows,
  signal: new AbortController().signal,
  leftMs: () => 60_000,
});
const measured = async (site, probe) => measuredIn(await measureAll(site, [{ id: 'stock', probe }]));
const compared = async (site, probe, before) => (await compareAll(site, [{ id: 'stock', probe }], before))[0];
const change = async (site, from, to) => compared(site, to, await measured(site, from));

describe.each(stockDatabases)('on $name', ({ name, start }) => {
  let db: Awaited<ReturnType<typeof start>>;
  beforeAll(async () => {
    db = await start();
  });
  afterAll(() => db.stop());
  const deps = {
    allow: ['127.0.0.1'],
    resolveSecret: async (secret) => (secret === 'secret:RO' ? db.as('reader') : db.owner),
  };
  const site = () => siteOf({ deps, readOnlyConnection: 'secret:RO' });
  const sql = (query) => ({ kind: 'sql', query });
  const lots = 'select lot, qty from stock';
  const isPostgres = name === 'PostgreSQL';

  test('lost and changed rows are listed in the evidence, and kept out of the workflow', async () => {
    const before = await measured(site(), sql(`${lots} order by lot`));
    const result = await compared(site(), sql("select lot, 0 from stock where lot = 'L-2'"), before);
    expect(result.verdict).toBe('failed');
    expect(result.evidence.split('\n').slice(2)).toEqual([
      '- ["L-2",null]',
      '- ["L-3","5"]',
      '- ["批-1","3"]',
      '+ ["L-2","0"]',
    ]);
    expect(JSON.stringify([before, result.summary])).not.toContain('L-');
  });

  const binary = (hex) => (isPostgres ? `select decode('${hex}', 'hex')` : `select x'${hex}'`);
  test.each([
    [`${lots} order by lot`, `${lots} order by lot desc`, 'passed'],
    [`${lots} where false`, `${lots} where false`, 'passed'],
    ['select null', 'select null', 'passed'],
    [lots, `${lots} where false`, 'failed'],
    ['select null', "select 'null'", 'failed'],
    ['select null', "select ''", 'failed'],
    ["select 'a', 'bc'", "select 'ab', 'c'", 'failed'],
    ['select 1', 'select 1 union all select 1', 'failed'],
    ['select 1 union all select 1', 'select 2 union all select 2', 'failed'],
    [binary('ff'), binary('fe'), 'failed'],
    [lots, 'select gone from stock', 'inconclusive'],
  ])('%s, then %s: %s', async (from, to, verdict) => {
    expect((await change(site(), sql(from), sql(to))).verdict).toBe(verdict);
  });

  test('the last row of a result that is too large to keep still counts', async () => {
    const series = isPostgres ? 'generate_series(1, 20000) seq' : 'seq_1_to_20000';
    const large = (last) => sql(`select repeat('x', 500), nullif(seq, ${last}) from ${series}`);
    const before = await measured(site(), large(0));
    expect((await compared(site(), large(0), before)).evidence).toContain('Rows compared: 20000');
    expect(await compared(site(), large(20_000), before)).toMatchObject({
      verdict: 'failed',
      evidence: expect.stringContaining('too large'),
    });
  });

  test('a first cell from an earlier release is compared as such', async () => {
    const partly = { verdict: 'passed', evidence: expect.stringContaining('Only the first value') };
    expect(await compared(site(), sql(`${lots} order by lot`), { stock: 'L-2' })).toMatchObject(partly);
    expect(await compared(site(), sql(lots), { stock: 'L-3' })).toMatchObject(partly);
    expect((await compared(site(), sql(lots), { stock: 'L-9' })).verdict).toBe('failed');
  });

  test('the read-only role is preferred, and only a version 1 plan falls back on the other', async () => {
    const both = (planVersion) =>
      siteOf({ deps, planVersion, connection: 'secret:RW', readOnlyConnection: 'secret:RO' });
    const hidden = sql(`select count(*) from ${isPostgres ? 'pg_authid' : 'mysql.db'}`);
    expect((await measured(both(1), sql('select current_user'))).stock).toMatch(/^reader/);
    expect(await measured(both(1), hidden)).toHaveProperty('stock');
    expect(await measured(both(2), hidden)).toEqual({});
  });

  test('a role that could write is accepted, and writes nothing', async () => {
    const owner = { connection: 'secret:RW' };
    const file = join(folder, 'stock');
    for (const query of [
      'delete from stock returning qty',
      'drop table stock',
      'select taint()',
      'set global max_connections = 20',
      `${lots} into outfile '${file}'`,
    ])
      expect(await measured(siteOf({ deps, ...owner }), sql(query)), query).toEqual({});
    expect(existsSync(file)).toBe(false);
    const check = {
      id: 'lots',
      how: 'sql',
      query: '-- all\n(select count(*) from stock)',
      expect: '3',
      timeoutMs: 10_000,
    };
    expect((await runCheck(check, owner, deps)).result).toBe('pass');
  });
});

describe('of a command', () => {
  const site = (more = {}) =>
    siteOf({ env: {}, target: journalTarget(localShell(), { folder, env: {}, secrets: [] }), ...more });
  const command = (run) => ({ kind: 'command', run });
  const long = (first) => command(`echo '${first}'; seq 100000`);

  test('differing lines are listed', async () => {
    expect((await change(site(), command('seq 3'), command('seq 2 4'))).evidence).toContain('\n- 1\n+ 4');
  });

  test('the start of a long output counts', async () => {
    expect((await change(site(), long('a'), long('a'))).verdict).toBe('passed');
    expect((await change(site(), long('a'), long('b'))).verdict).toBe('failed');
  });

  test('the end that an earlier release recorded is compared as such', async () => {
    const before = { stock: `sha256:${hash('sha256', '0'.repeat(4_000))}` };
    expect(await compared(site(), command('printf %05000d 0'), before)).toMatchObject({
      verdict: 'passed',
      evidence: expect.stringContaining('Only the last'),
    });
    expect((await compared(site(), command('printf %05000d 1'), before)).verdict).toBe('failed');
  });
});
