import { refusals } from '@perennial/domain/delivery/migration/run/refusals/rules';
import { DomainError, refusedBy } from '@perennial/domain/errors';
import { systemActor } from '@perennial/domain/scope/rules';
import { coded } from '@perennial/messages/message';
import { createLogger } from '@perennial/service-kit/logger';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { expect, test } from 'vitest';
import { openStore } from '../../../open-store.ts';
import type { Store } from '../../../store.ts';
import { envelopeOf } from './command.ts';
import { giveMigration } from './give.ts';

const { record } = aMigration();
const scope = { tenant: 'north', actor: systemActor, requestId: 'test' };
const command = envelopeOf('start', { id: 'c', actor: systemActor, receivedAt: 0, requestId: 'test' }, {});

const gone = () => refusedBy('migration.refused', 'state.over', refusals['state.over']);

/** `starting`: whether the relay still has the start when it is asked, again and again. */
const world = (starting: boolean[], answers: (Error | undefined)[], stored = record) => {
  let at = 0;
  let sent = 0;
  // Connects at the first call only, and every call of this test is answered here.
  const real = openStore({ uri: 'mongodb://localhost:1/none' });
  const store: Store = {
    ...real,
    starts: { ...real.starts, pending: async () => starting.shift() ?? false },
    migrations: { ...real.migrations, get: async () => stored, restoreHold: async () => undefined },
  };
  const deps = {
    store,
    now: () => {
      at += 1_000;
      return at;
    },
    migrations: {
      command: async () => {
        sent += 1;
        const answer = answers.shift();
        if (answer) throw answer;
      },
      holdUps: async () => [],
      runJob: async () => {},
    },
    command: async () => {},
    logger: createLogger('intake', 'silent'),
    urls: { self: 'http://intake', console: 'http://intake', namespace: 'default' },
  };
  return { give: () => giveMigration(deps, scope, record, command), sent: () => sent };
};

test('a run whose workflow is just being started gets its command as soon as it has', async () => {
  const { give, sent } = world([true, true, false], [gone(), gone(), undefined]);
  expect(await give()).toBe(record);
  expect(sent()).toBe(3);
});

test('where the start does not get through, the caller may repeat', async () => {
  const { give } = world(Array(9).fill(true), Array(9).fill(gone()));
  await expect(give()).rejects.toMatchObject({ code: 'flow.notStarted', details: { retryAfterS: 2 } });
});

test('a run that has ended is over at once', async () => {
  const { give, sent } = world([false], [gone()], { ...record, state: 'aborted', outcome: 'aborted' });
  await expect(give()).rejects.toMatchObject({ code: 'migration.refused' });
  expect(sent()).toBe(1);
});

test('a start that is sent just after the first attempt does not look like a lost workflow', async () => {
  const { give, sent } = world([false], [gone(), undefined]);
  expect(await give()).toBe(record);
  expect(sent()).toBe(2);
});

test('an open run without a workflow is not reported as over', async () => {
  const { give } = world([false], [gone(), gone()]);
  await expect(give()).rejects.toMatchObject({
    code: 'flow.notStarted',
    message: expect.stringContaining('perennial reconcile'),
  });
});

test('no other refusal is waited for, even while it starts', async () => {
  const unavailable = new DomainError('flow.unavailable', coded({ message: 'no answer' }));
  const { give, sent } = world([true], [unavailable]);
  await expect(give()).rejects.toBe(unavailable);
  expect(sent()).toBe(1);
});
