import { expect, test } from 'vitest';
import { movedSince } from './queries.ts';

test('of sites that have moved, or are held up, their waves are read again; of all others nothing', () => {
  const at = (site: string, wave: number) => ({
    site,
    wave,
    customer: 'acme',
    from: '1.0.0',
    to: '1.1.0',
    attempt: 1,
    blockers: [],
    done: 0,
    state: 'running',
    stage: 'pre-flight',
  });
  const before = { atWork: [at('a', 1), at('b', 1), at('c', 2)] };
  expect(movedSince(before, before)).toEqual([]);
  const heldUp = { by: 'upgrade', what: 'U-7', since: '2026-01-05T09:00:00+08:00' } as const;
  const now = {
    atWork: [{ ...at('a', 1), heldUp }, { ...at('b', 1), stage: 'backup' as const }, at('c', 2)],
  };
  expect(movedSince(before, now)).toEqual([
    ['wave', 1],
    ['site', 'a'],
    ['site', 'b'],
  ]);
});
