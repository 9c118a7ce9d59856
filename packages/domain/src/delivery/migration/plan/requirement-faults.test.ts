import { expect, test } from 'vitest';
import { requiringPlan } from '../report/testing/a-run.ts';
import { readPlan } from './read.ts';

test('a plan says what it is for, and what shows that it is met', () => {
  expect(readPlan(requiringPlan())).toEqual({ plan: requiringPlan() });
});

test('requirements that nothing could show, or that stand twice, are faults with their place', () => {
  const title = { zh: '一', en: 'one' };
  const requirements = [
    { id: 'a', title, tables: ['items', 'itmes'] },
    { id: 'a', title, invariants: ['none'] },
  ];
  expect(readPlan({ ...requiringPlan(), requirements })).toMatchObject({
    faults: [
      { path: '/requirements/1/id', code: 'duplicate' },
      { path: '/requirements/0/tables/1', code: 'unknown', message: expect.stringContaining('"itmes"') },
      { path: '/requirements/1/invariants/0', code: 'unknown' },
    ],
  });
});
