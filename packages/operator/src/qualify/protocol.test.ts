import { ApiError } from '@perennial/client/client';
import { expect, test } from 'vitest';
import { outcomeOf } from './context.ts';
import { runCheck } from './protocol.ts';

const all = { credentials: 0, workflows: 0, deliveries: 0 };

test.each([
  ['passed', all, false],
  ['inconclusive', {}, false],
  ['inconclusive', { ...all, workflows: null }, false],
  ['inconclusive', all, true],
  ['failed', { workflows: 1 }, true],
])('a check is %s after observing %j (throws: %s)', async (result, observed, throws) => {
  const check = await runCheck('cleanUp', async (observe) => {
    for (const [step, value] of Object.entries(observed)) observe(step, value);
    if (throws) throw new Error('no connection');
  });
  expect([check.result, check.steps.length]).toEqual([result, 3]);
});

test.each([
  [503, { code: 'store.unavailable' }],
  [429, { code: 'limit.rate' }],
  [404, undefined],
])('status %i with the problem %j does not count as a refusal', async (status, problem) => {
  await expect(outcomeOf(Promise.reject(new ApiError(status, problem)))).rejects.toBeInstanceOf(ApiError);
});
