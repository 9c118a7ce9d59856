/** A migration loses its workflow while a step starts, and that step still runs. Plain SQL checks what is left. */
import { randomUUID } from 'node:crypto';
import { postgresDatabase } from '@perennial/activities/delivery/migration/testing/least-privileged';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { resumeMigration } from '@perennial/definitions/delivery/migration/resume-state';
import { runCommander } from '@perennial/features/customers/recovery/run-commander';
import { startMigration } from '@perennial/temporal/start-migration';
import { sized } from '@perennial/testkit/env';
import { workflowFaults } from '@perennial/testkit/flow/workflow-faults';
import { Context } from '@temporalio/activity';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { type FlowWorld, startFlowWorld } from './testing/flow-world.ts';
import { openDrafted } from './testing/migration/unedited.ts';
import { waitFor } from './testing/wait-for.ts';

vi.setConfig({ testTimeout: 300_000 });

const secrets = new Map<string, string>();
/** Every step resolves a connection first, which is where a test can hold it. */
let onStep: (step: string) => unknown;
let world: FlowWorld;
let server: Awaited<ReturnType<typeof startPostgres>>;
beforeAll(async () => {
  server = await startPostgres();
  world = await startFlowWorld('lost', {
    secrets,
    onSecret: () => onStep(Context.current().info.activityType),
  });
}, 120_000);
afterAll(async () => {
  await world?.stop();
  await server?.stop();
});

const ddl = 'CREATE TABLE item (id int PRIMARY KEY)';
const leftovers = `SELECT tgname FROM pg_trigger WHERE NOT tgisinternal
  UNION SELECT nspname FROM pg_namespace WHERE nspname LIKE '%rehearsal%'
  UNION SELECT slot_name FROM pg_replication_slots WHERE database = current_database()`;

const open = async (strategy: 'reverse-delta' | 'restore' = 'reverse-delta') => {
  const {
    store,
    temporal: { client },
    queues,
  } = world;
  const steps: string[] = [];
  onStep = (step) => steps.push(step);
  const old = await postgresDatabase(server, `${ddl}; INSERT INTO item VALUES (1)`);
  const fresh = await postgresDatabase(server, ddl);
  const run = await openDrafted(world, secrets, [old, fresh], {
    edit: (plan) => ({ ...plan, rollback: { strategy } }),
  });
  const { id } = (await run.record()).workflow;
  // As the relay does.
  await store.starts.done(id);
  const commander = runCommander(
    { store, client, dryRun: false, intakeUrl: '', taskQueue: queues.flow },
    () => {},
  );
  const reaches = (expected: object) =>
    expect.poll(run.record, { timeout: 90_000, interval: 200 }).toMatchObject(expected);
  const stopped = () =>
    waitFor('its end', () =>
      client.workflow
        .getHandle(id)
        .describe()
        .then(
          ({ status }) => status.name !== 'RUNNING',
          () => true,
        ),
    );
  const lose = async (fault: keyof typeof workflowFaults): Promise<void> => {
    await workflowFaults[fault](client, id);
    // As the watchdog does.
    if (fault === 'stuck') await workflowFaults.terminated(client, id);
    await stopped();
  };
  /** As intake sends it. */
  const command = async (name: string, body: object = { reason: 'test' }): Promise<void> => {
    const actor = { id: 'lei', kind: 'person', role: 'lead' };
    const sent = { id: randomUUID(), name, body, actor, receivedAt: Date.now(), requestId: 'test' };
    await vi.waitFor(() => commander.migration(id, sent), { timeout: 30_000, interval: 1_000 });
  };
  return {
    ...run,
    old,
    fresh,
    steps,
    reaches,
    stopped,
    lose,
    command,
    restart: () => command('add-issue', { ticket: 'T-1' }),
    loseAt: (at: string): Promise<void> =>
      new Promise((resolve) => {
        onStep = (step) => {
          if (step !== at) return;
          onStep = (next) => steps.push(next);
          const lost = lose('terminated');
          resolve(lost);
          return lost;
        };
      }),
    callCutover: async (): Promise<void> => {
      await run.sign('go-no-go');
      await run.say('cutover', { checklist: ['backup'] });
    },
    expectAborted: async (): Promise<void> => {
      await reaches({ state: 'aborted', blockers: [] });
      expect([await old.run(leftovers), await fresh.run(leftovers), await fresh.run('TABLE item')]).toEqual([
        [],
        [],
        [],
      ]);
      await old.run('INSERT INTO item VALUES (99)');
    },
  };
};

const soak = test.runIf(sized(false, true));

test.each(sized(['reset'], ['reset', 'terminated', 'stuck', 'deleted', 'cancelled']))(
  '%s at the go/no-go, it is aborted',
  async (fault) => {
    const run = await open();
    await run.toGo();
    expect(await run.old.run(leftovers)).not.toEqual([]);
    run.steps.length = 0;
    await run.lose(fault);
    if (fault !== 'cancelled') await run.command('abort');
    await run.expectAborted();
    expect([...new Set(run.steps)].filter((step) => step !== 'applyDelta' && step !== 'sealReport')).toEqual([
      'stopDelta',
      'discardLoad',
    ]);
  },
);

soak.each([
  ['copyLane', 'abort'],
  ['copyLane', 'retry'],
  ['endRehearsal', 'retry'],
  ['startDelta', 'abort'],
  ['startDelta', 'retry'],
  ['compareAll', 'retry'],
])('lost at %s, it takes %s', async (step, command) => {
  const run = await open();
  const lost = run.loseAt(step);
  const isRehearsing = step === 'copyLane' || step === 'endRehearsal';
  await run.say('start', {});
  if (!isRehearsing) await run.sign('load');
  await lost;
  await run.old.run('INSERT INTO item VALUES (2)');
  await run.command(command);
  if (command === 'abort') return run.expectAborted();
  if (isRehearsing) await run.sign('load');
  await run.cutOver();
  expect(await run.fresh.run('TABLE item ORDER BY 1')).toEqual([['1'], ['2']]);
  await run.rollBack();
});

test.each(sized(['lastDelta'], ['freeze', 'lastDelta', 'startReverse', 'flip']))(
  'a cutover that is lost at %s is backed out',
  async (step) => {
    const run = await open();
    await run.toGo();
    await Promise.all([run.loseAt(step), run.callCutover()]);
    await run.restart();
    await run.reaches({ phase: 'go-no-go', blockers: [{ step: 'cut-over' }] });
    await run.old.run('INSERT INTO item VALUES (2)');
    await run.command('abort');
    await run.expectAborted();
  },
);

soak.each(['abort', 'retry'])(
  'lost after the switch, it takes %s and keeps users’ writes',
  async (command) => {
    const run = await open();
    await run.toGo();
    await Promise.all([run.loseAt('smoke'), run.callCutover()]);
    await run.fresh.run('INSERT INTO item VALUES (2)');
    await run.command(command);
    if (command === 'abort') await run.expectAborted();
    else {
      await run.reaches({ phase: 'hypercare' });
      await run.lose('terminated');
      await run.command('retry');
      await run.command('finish-hypercare');
      await run.reaches({ state: 'closed' });
      expect(await run.fresh.run(leftovers)).toEqual([]);
    }
    expect(await run.old.run('TABLE item')).toContainEqual(['2']);
  },
);

test.each(sized(['stopReverse'], ['freezeTarget', 'verifyReverse', 'stopReverse']))(
  'a rollback that is lost at %s leaves users where they are',
  async (step) => {
    const run = await open();
    await run.toGo();
    await run.cutOver();
    await Promise.all([run.loseAt(step), run.say('rollback', { reason: 'test' })]);
    if (step === 'stopReverse') await run.old.run('INSERT INTO item VALUES (2)');
    await run.restart();
    if (step !== 'stopReverse') {
      await run.reaches({ blockers: [{ step: 'rollback' }] });
      await run.fresh.run('INSERT INTO item VALUES (2)');
      await run.command('rollback');
    }
    await run.reaches({ state: 'rolled-back' });
    expect([await run.old.run('TABLE item ORDER BY 1'), await run.old.run(leftovers)]).toEqual([
      [['1'], ['2']],
      [],
    ]);
  },
);

test('a workflow from an older dump of Temporal does not touch the system in use', async () => {
  const run = await open();
  await run.toGo();
  const record = await run.record();
  await run.cutOver();
  await run.lose('terminated');
  run.steps.length = 0;
  const { quietUntil: _, ...state } = resumeMigration(record, [], Date.now());
  const carried = { ...state, record, events: [], asking: [] };
  await startMigration(world.temporal.client, {
    record,
    carried,
    restart: true,
    taskQueue: world.queues.flow,
  });
  await run.stopped();
  expect(run.steps).not.toContain('findLiveSystem');
  await run.command('rollback');
  await run.reaches({ state: 'rolled-back' });
});

soak('an abort that relies on a restore of the target ends once that is done', async () => {
  const run = await open('restore');
  await run.toGo();
  await run.command('abort');
  await run.reaches({ blockers: [{ step: 'discardLoad' }] });
  await run.fresh.run('TRUNCATE item', 'DROP SCHEMA perennial CASCADE');
  await run.command('retry');
  await run.expectAborted();
});
