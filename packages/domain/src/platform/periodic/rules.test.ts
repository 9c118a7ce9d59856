import { expect, test } from 'vitest';
import { isDue, nextDueAt, passMs, periodicTasks } from './rules.ts';

const dayMs = 86_400_000;

test.each(periodicTasks)('$name runs once in each interval of a day, at its offset', (task) => {
  const offsets: number[] = [];
  let dueAt = nextDueAt(task, -1);
  for (let at = 0; at < dayMs; at += passMs) {
    if (!isDue(task, dueAt, at)) continue;
    offsets.push(at % task.everyMs);
    dueAt = nextDueAt(task, at);
  }
  expect(offsets).toEqual(Array(dayMs / task.everyMs).fill(task.offsetMs ?? 0));
});

test.each([
  ['missing after a restore', undefined],
  ['missed during an outage', 0],
  ['written by a clock that was ahead', 2 * dayMs],
])('a task is due if its due time was %s', (_, dueAt) => {
  expect(isDue({ everyMs: 60_000 }, dueAt, dayMs)).toBe(true);
});
