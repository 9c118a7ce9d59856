import { once } from 'node:events';
import { connect } from 'node:net';
import { routed } from '@perennial/connectors/database/link/dial';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, expect, test } from 'vitest';
import { aPostgres, type Database, draftedRun } from './testing/target-world.ts';

const server = await startPostgres();
afterAll(() => server.stop());

const ddl = 'CREATE TABLE lot (id int PRIMARY KEY)';
const inAnHour = () => ({ deadlineAt: Date.now() + 3_600_000 });

/** Moves the freeze's limit, if it has one, into the past. */
const passLimit = async ({ sql }: Database): Promise<void> => {
  const [definition = ''] = await sql(
    "SELECT pg_get_functiondef(oid) FROM pg_proc WHERE proname = 'perennial_frozen'",
  );
  await sql(definition.replaceAll(/\d{13}/g, '1'));
};

const isWritable = ({ sql }: Database): Promise<boolean> =>
  sql('DELETE FROM lot WHERE false').then(
    () => true,
    (error) => (error.code === '25006' ? false : Promise.reject(error)),
  );

const aRun = async () => {
  const [source, target] = [await aPostgres(server, ddl), await aPostgres(server, ddl)];
  /** What users find if no further step reaches the databases. */
  const afterLimit = async () => {
    await passLimit(source);
    await passLimit(target);
    const [alias] = await target.sql('SELECT side FROM perennial.alias');
    return { alias, source: await isWritable(source), target: await isWritable(target) };
  };
  return { source, target, afterLimit, run: await draftedRun(source, target) };
};

const onlyNew = { alias: 'target', source: false, target: true };
const onlyOld = { alias: 'source', source: true, target: false };
const expired = expect.stringContaining('reached its limit');

test.each([{}, { queries: [{ name: 'lots', sql: 'SELECT count(*) FROM lot' }] }])(
  'the switch-over fails after the freeze has expired, and otherwise leaves only the new system writable, with %j',
  async (settings) => {
    const { run, source, afterLimit } = await aRun();
    run.plan = { ...run.plan, ...settings };
    expect(await run.stepWith('freeze', { deadlineAt: Date.now() })).toEqual([]);
    expect(await run.step('flip', 'smoke')).toEqual(['flip failed', expired, 'smoke failed', expired]);
    expect(await isWritable(source)).toBe(true);

    await run.stepWith('freeze', inAnHour());
    expect(await run.step('flip')).toEqual([]);
    expect(await afterLimit()).toEqual(onlyNew);
  },
);

test.each([
  ['before', inAnHour()],
  ['after', { deadlineAt: 1 }],
])('a cutover that is undone %s its deadline gives the freeze a limit again', async (_, deadline) => {
  const { run, source, afterLimit } = await aRun();
  await run.stepWith('freeze', inAnHour());
  await run.step('flip');
  expect(await run.stepWith('unflip', deadline)).toEqual([]);
  expect(await isWritable(source)).toBe(false);
  expect(await afterLimit()).toMatchObject({ alias: 'source', source: true });
});

const aComparedRollback = async () => {
  const world = await aRun();
  const { run } = world;
  expect(await run.step('freeze', 'startReverse', 'flip')).toEqual([]);
  expect(await run.stepWith('freezeTarget', inAnHour())).toEqual([]);
  expect(await run.step('verifyReverse')).toEqual([]);
  return { ...world, switchBack: () => run.stepWith('unflip', { rollbackFence: 1 }) };
};

test('a rollback that stops after the switch back leaves only the old system writable', async () => {
  const { switchBack, afterLimit } = await aComparedRollback();
  expect(await switchBack()).toEqual([]);
  expect(await afterLimit()).toEqual(onlyOld);
  expect(await switchBack()).toEqual([]);
});

test('a rollback that stops before the switch back reopens the new system and cannot go on', async () => {
  const { run, switchBack, afterLimit } = await aComparedRollback();
  expect(await afterLimit()).toEqual(onlyNew);
  // As if an interrupted attempt had reopened the old system.
  await run.step('unfreeze');
  expect(await switchBack()).toEqual(['unflip failed', expired]);
  expect(await afterLimit()).toEqual(onlyNew);
  await run.step('unfreezeTarget');
  await expect(switchBack()).rejects.toThrow('was undone');
});

test.each(['source', 'target'] as const)(
  'custom freeze statements are refused if the %s is behind a tunnel',
  async (side) => {
    const { run, [side]: database } = await aRun();
    run.plan = {
      ...run.plan,
      cutover: { ...run.plan.cutover, freeze: ['SELECT 1'], unfreeze: ['SELECT 1'] },
    };
    expect(await run.step('probe')).toEqual([]);
    const dial = async () => {
      const socket = connect(Number(new URL(server.url).port), '127.0.0.1');
      await once(socket, 'connect');
      return socket;
    };
    database.url = routed(database.url, database.url, dial, 'tunnel');
    expect(await run.step('probe')).toEqual(['probe failed', expect.stringContaining('do not expire')]);
  },
);

test('reverse capture that starts after its cutover was undone installs nothing, and the next attempt does', async () => {
  const { run, target } = await aRun();
  const triggers = () => target.sql("SELECT count(*) FROM pg_trigger WHERE tgrelid = 'lot'::regclass");
  expect(await run.step('freeze', 'stopReverse')).toEqual([]);
  await expect(run.step('startReverse')).rejects.toThrow('was undone');
  expect(await triggers()).toEqual(['0']);
  expect(await run.stepWith('startReverse', { fence: 2 })).toEqual([]);
  expect(await triggers()).toEqual(['2']);
});
