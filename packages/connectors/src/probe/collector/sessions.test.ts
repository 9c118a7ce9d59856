import { expect, test } from 'vitest';
import { findBlocking, findSlow } from './sessions.ts';

const isOwn = (name) => name === 'erp';
const session = (id, state, stateMs, more = {}) => ({
  id,
  state,
  stateMs,
  database: 'erp',
  account: 'mes',
  statement: '',
  blockedBy: [],
  ...more,
});

test('only long statements and long idle transactions of the site are findings', () => {
  const sessions = [
    session(1, 'running', 5_000),
    session(2, 'running', 4_000),
    session(3, 'running', 9_000, { database: 'other' }),
    session(4, 'idle', 60_000, { transactionMs: 70_000 }),
    session(5, 'idle', 2_000, { transactionMs: 70_000 }),
    session(6, 'idle', 90_000),
    session(7, 'waiting', 20, { blockedBy: [2] }),
  ];
  expect(findSlow(sessions, isOwn).anomalies).toMatchObject([{ kind: 'slow', count: 1 }]);
  expect(findBlocking(sessions, isOwn).anomalies).toMatchObject([{ kind: 'idle', count: 1 }]);
});

test('a deadlock is a wait, and a blocker from another database shows only its id', () => {
  const waiting = (id, holder) => session(id, 'waiting', 2_000, { blockedBy: [holder] });
  const found = findBlocking(
    [
      waiting(1, 2),
      waiting(2, 1),
      waiting(3, 4),
      session(4, 'idle', 0, { database: 'other', account: 'other' }),
    ],
    isOwn,
  );
  expect(found.anomalies).toMatchObject([
    { session: 4, count: 1 },
    { kind: 'waiting', count: 2 },
  ]);
  expect(JSON.stringify(found)).not.toContain('other');
});
