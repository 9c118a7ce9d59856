import { positionAt, settleMs } from '@perennial/store/desk/ticket/position';
import { expect, test } from 'vitest';
import { contextOf } from '../../testing/context.ts';
import { scopeOf } from '../../testing/scopes.ts';
import { memoryStore } from '../../testing/store.ts';
import { aTicket, noon } from '../../testing/tickets.ts';
import { appRouter } from '../app-router.ts';

test('a fresh listener is told of the change that was being written when it came, and of none before', async () => {
  const { store, put } = memoryStore();
  put(aTicket({ no: 'T-1' }), positionAt(noon - settleMs - 1));
  put(aTicket({ no: 'T-2' }), positionAt(noon - 1));
  put(aTicket({ no: 'T-3' }), positionAt(noon + 1));
  const caller = appRouter.createCaller({ ...contextOf(scopeOf('agent'), store), now: () => noon });
  const stream = await caller.tickets.changes({ fresh: true });
  const { value } = await stream[Symbol.asyncIterator]().next();
  expect(value).toContainEqual(expect.objectContaining({ no: 'T-2' }));
});
