import { expect, test } from 'vitest';
import { queryActivities } from './queries.ts';

test('slow queries are awaited by their own workflow, not run again', async () => {
  const [slow, asked] = [Promise.withResolvers(), []];
  let runId = 'a';
  const run = async (batch) => (asked.push(batch) === 1 ? slow.promise : [batch]);
  const { startQueries, runQueries } = queryActivities(run, () => runId);
  expect(await startQueries('slow', 1)).toBeNull();
  runId = 'b';
  expect([await startQueries('quick', 60_000), await runQueries('elsewhere')]).toEqual([
    ['quick'],
    ['elsewhere'],
  ]);
  runId = 'a';
  slow.resolve(['late']);
  expect([await runQueries('slow'), asked.length]).toEqual([['late'], 3]);
});
