/** A migration that a restore holds, with real workers and intake's own rule for confirming. */
import { randomUUID } from 'node:crypto';
import type { MigrationCommand } from '@perennial/domain/delivery/migration/run/commands/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import { sendUnlessHeld } from '@perennial/feature-kit/http/restore-hold';
import { startRow } from '@perennial/intake/relay/start-row';
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { holdRun } from '@perennial/store/platform/flow/restore-hold';
import { commandMigration } from '@perennial/temporal/command-migration';
import { startMigration } from '@perennial/temporal/start-migration';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { lead } from '@perennial/testkit/flow/command';
import { freshName } from '@perennial/testkit/stack/fresh';
import { type FlowWorld, startFlowWorld } from '@perennial/worker/testing/flow-world';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';

let world: FlowWorld;
/** The first thing that any step does is to look up a connection. */
const secrets = new Map<string, string>();
const lookUp = vi.spyOn(secrets, 'get');
beforeAll(async () => {
  world = await startFlowWorld('restore-hold', { secrets });
});
afterAll(() => world.stop());

const until = (claim: () => Promise<void>) => vi.waitFor(claim, { timeout: 30_000, interval: 100 });

test('a restored migration is paused and runs no step until a person confirms with a note', async () => {
  const { store, temporal, queues, uri } = world;
  const { client } = temporal;
  const tenant = freshName('north');
  const scope = { tenant, actor: lead, requestId: 'test' };
  const opened = aMigration({ tenant });
  const { no, workflow } = opened.record;
  await store.migrations.open(scope, opened);
  await startMigration(client, { record: opened.record, taskQueue: queues.flow });
  await store.starts.done(workflow.id);
  const send = (name: 'start' | 'resume' | 'retry', body: { note?: string } = {}) => {
    const command = { id: randomUUID(), name, actor: lead, receivedAt: Date.now(), requestId: 'test', body };
    return commandMigration(client, workflow.id, command as MigrationCommand, 20_000);
  };
  const post = (name: 'resume' | 'retry', body: { note?: string }, actor: Actor = lead) =>
    sendUnlessHeld(store.migrations, { ...scope, actor }, { kind: 'migration', no }, { name, body }, () =>
      send(name, body),
    );
  const read = () => store.migrations.get(scope, no);

  await withClient(uri, (db) =>
    holdRun(contextOf(db), scope, { kind: 'migration', no, hold: { backupAt: 0 } }),
  );
  // As after a restore of Temporal: a step is scheduled before any pause can arrive.
  await send('start');
  await until(async () => {
    const { pendingActivities } = (await client.workflow.getHandle(workflow.id).describe()).raw;
    expect(pendingActivities?.map((one) => one.activityType?.name)).toEqual(['awaitRestoreConfirmation']);
  });
  for (const row of await store.starts.lease(Date.now(), 1_000, 9))
    await startRow(client, 'http://intake')(row);
  await until(async () => expect(await read()).toMatchObject({ state: 'paused', blockers: [] }));

  const refused = { details: { errors: [{ code: 'restore.unconfirmed' }] } };
  await expect(post('retry', { note: 'checked' })).rejects.toMatchObject(refused);
  await expect(post('resume', {})).rejects.toMatchObject(refused);
  await expect(post('resume', { note: 'checked' }, { ...lead, kind: 'key' })).rejects.toMatchObject(refused);
  expect(lookUp).not.toHaveBeenCalled();

  await post('resume', { note: 'the target is still empty' });
  await until(async () => expect(lookUp).toHaveBeenCalled());
  const { items } = await store.audit.stream(scope, `restore-hold/${no}`, { limit: 9 });
  expect(items.map(({ action }) => action)).toEqual(['restore-hold.placed', 'restore-hold.confirmed']);
  await client.workflow.getHandle(workflow.id).terminate('seen');
});
