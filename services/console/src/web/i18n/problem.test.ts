import { afterEach, expect, test } from 'vitest';
import { directoryQuery } from '../api/directory.ts';
import { queryClient } from '../api/reporting.ts';
import { rewordProblem } from './problem.ts';

const problem = { detail: 'Site acme-1 has no backup policy.' };

const startLoading = () => {
  const response = Promise.withResolvers();
  void queryClient.prefetchQuery({ ...directoryQuery, queryFn: () => response.promise, retry: false });
  return response;
};

afterEach(() => queryClient.clear());

test('an error that arrives before the names waits for them', async () => {
  const response = startLoading();
  const reworded = rewordProblem(problem);
  response.resolve({ sites: [{ id: 'acme-1', name: 'Suzhou' }] });
  expect((await reworded).detail).toBe('Site Suzhou has no backup policy.');
});

test('it keeps its ids if the names cannot be loaded', async () => {
  const response = startLoading();
  const reworded = rewordProblem(problem);
  response.reject(new Error('reporting is down'));
  expect(await reworded).toEqual(problem);
});
