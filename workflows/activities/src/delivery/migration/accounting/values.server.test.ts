import { mariadbMissing, startMariadb } from '@perennial/connectors/testing/mariadb';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { scopeOf } from '@perennial/domain/delivery/migration/report/scope';
import { afterAll, describe, expect, test } from 'vitest';
import { caseFile } from '../mapping/testing/mapped-run.ts';
import { aMariadb, aPostgres, draftedRun } from '../testing/target-world.ts';
import { accountedRun } from './testing/accounted-run.ts';

const [postgres, mariadb] = await Promise.all([startPostgres(), mariadbMissing ? undefined : startMariadb()]);
afterAll(() => Promise.all([postgres.stop(), mariadb?.stop()]));

const databases = (source, target) => Promise.all([aMariadb(mariadb, source), aPostgres(postgres, target)]);
const ofCase = (name, more = '') =>
  databases(caseFile(`${name}.source.mysql.sql`), caseFile(`${name}.target.sql`) + more);
const released = { version: 2, verify: { level: 'L2' } };
const limitsOf = async (run) => (await run.prove()).coverage.limits.map(({ evidenceCode }) => evidenceCode);

describe.skipIf(mariadbMissing)('from MariaDB', () => {
  test('queries, totals and filters run in the source’s time zone, and instants stay the same', async () => {
    const [from, to] = await ofCase(
      'query-time-zone',
      'create table t_move (fid int primary key, ftime timestamptz)',
    );
    const mapping = caseFile('query-time-zone.mapping.yaml').replace(
      /exclude:\n.*/,
      `  - { name: moves, from: t_move, to: t_move, where: "ftime < '2026-12-01'", key: [ftime], columns: [], otherColumns: same-name }\nchunk: { rows: 1 }`,
    );
    await from.sql('create unique index at on t_move (ftime)');
    expect((await accountedRun(from, to, mapping)).stops).toEqual([]);
    expect(await to.sql('select * from opening_stock order by 1')).toEqual([
      'L1|100|2026-11-30',
      'L2|40|2026-11-20',
    ]);
    expect(await to.sql("select ftime at time zone 'UTC' from t_move order by fid")).toEqual([
      '2026-11-30 07:00:00',
      '2026-11-19 16:00:00',
    ]);
  });

  test('a run of an earlier release keeps reading in UTC, and its proof says so', async () => {
    const { run } = await accountedRun(
      ...(await ofCase('query-time-zone')),
      caseFile('query-time-zone.mapping.yaml'),
      released,
    );
    expect(await limitsOf(run)).toEqual(['accounting.unconfirmed']);
    run.measured = run.measured.filter(({ part }) => part !== 'reads');
    expect(await limitsOf(run)).toEqual(['accounting.earlierReads', 'accounting.unconfirmed']);
    expect((await run.prove()).results.map(({ verdict }) => verdict)).toContain('failed');
  });

  const mistaken = caseFile('ordinary-mistakes.mapping.yaml');

  test('a rounding and a disagreeing merge are held, and a lookup follows the collation', async () => {
    const [from, to] = await ofCase('ordinary-mistakes');
    const { leading } = await accountedRun(from, to, mistaken);
    expect(await to.sql("select reasons->0->>'rule' from perennial.quarantine order by 1")).toEqual([
      'convert.rounds',
      'merge.conflict',
    ]);
    expect(await to.sql('select id, unit from item')).toEqual(['2|支']);
    expect(leading).toContain('t_item fstore: 1 value missing from the code table, such as C → (empty).');
  });

  test.each([
    ['sum', '150.00', []],
    ['first', '100.00', [['mergeDisagreed', '50.00', '100.00']]],
  ])('the plan allows them with lossy and %s', async (mode, qty, merges) => {
    const [from, to] = await ofCase('ordinary-mistakes');
    const mapping = mistaken
      .replace(' JOIN t_barcode b ON b.fitem = m.fitem', '')
      .replace('to: kg,', 'to: kg, lossy: Two decimals,')
      .replace(/ }\nexclude/, `, onMerge: ${mode} }\nchunk: { rows: 1 }\nexclude`);
    const { stops, reconciliation, run } = await accountedRun(from, to, mapping);
    expect([...stops, ...(await run.step('compareAll'))]).toEqual([]);
    expect(await to.sql('select qty from lot_stock where item = 1')).toEqual([qty]);
    expect(reconciliation.values.map(({ kind, examples: [one] }) => [kind, one.from, one.to])).toEqual([
      ['codeUnmapped', 'C', null],
      ['rounded', '4.000', '0.00'],
      ...merges,
    ]);
    expect(reconciliation.rows.find(({ table }) => table === 't_item_reg')).toMatchObject({
      rows: 2,
      moved: 1,
      dropped: 1,
    });
  });

  test('a released plan loads them, with a limited proof', async () => {
    const { stops, run } = await accountedRun(...(await ofCase('ordinary-mistakes')), mistaken, released);
    expect(stops).toEqual([]);
    expect(await limitsOf(run)).toEqual(
      ['rounded', 'disagreed', 'dropped', 'repeated', 'unconfirmed'].map((code) => `accounting.${code}`),
    );
  });

  test('a warning about a value stops a query', async () => {
    const both = await databases(
      "create table t (qty text); insert into t values ('1,200'), ('5')",
      'create table t (qty float8)',
    );
    const tables = [{ name: 't', from: 'q', to: 't', upsertKey: [], columns: [], otherColumns: 'same-name' }];
    await expect(
      accountedRun(...both, { queries: [{ name: 'q', sql: 'SELECT sum(qty) AS qty FROM t' }], tables }),
    ).rejects.toThrow(/warned about a value.*1,200/);
  });

  test('a float with a scale arrives as its users see it', async () => {
    const [from, to] = await ofCase('float-amount');
    expect(await (await draftedRun(from, to)).load()).toEqual([]);
    expect(await to.sql('select * from invoice order by id')).toEqual(
      await from.sql('select * from invoice order by id'),
    );
  });

  test('a plain copy needs no time zone tables on the server', async () => {
    const run = await draftedRun(
      ...(await databases(
        'create table t (id int primary key); insert into t select seq from seq_1_to_15000; analyze table t',
        'create table t (id int primary key)',
      )),
    );
    run.plan.source.timeZone = 'Europe/Berlin';
    expect(await run.load()).toEqual([]);
  });

  test('a free sequence of the target is paired or named, and so are paths of files', async () => {
    const [from, to] = await ofCase('free-sequence', 'create sequence voucher_no');
    const run = await draftedRun(from, to);
    expect([
      ...(await run.step('probe', 'profile')),
      ...(await run.load()),
      ...(await run.cutOver()),
    ]).toEqual([]);
    await to.sql(caseFile('free-sequence.in-service.sql'));
    expect(await to.sql('select max(id) from sale')).toEqual(['4']);
    const notices = scopeOf(run.plan, run.measured)
      .coverage.notices.map(({ evidence }) => evidence)
      .join('\n');
    expect(notices).toMatch(/2 values of sale.scan are paths.*migrated: voucher_no/s);
  });
});
