import { ApplicationFailure, TimeoutFailure } from '@temporalio/workflow';
import { expect, test } from 'vitest';
import { failureOf } from './reason.ts';

const timedOut = (cause) => {
  const timeout = new TimeoutFailure(
    'Not enough time to schedule next retry',
    undefined,
    'SCHEDULE_TO_CLOSE',
  );
  return new Error('Activity task failed', { cause: Object.assign(timeout, { cause }) });
};

test('a timeout has a message of our own, with the last attempt’s error', () => {
  expect(failureOf(timedOut()).reasonCode).toBe('run.timedOut');
  expect(failureOf(timedOut(ApplicationFailure.retryable('The agent is not connected.'))).reason).toBe(
    'The step reported no result within its time limit. The last error was: The agent is not connected.',
  );
});
