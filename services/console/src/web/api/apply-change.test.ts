import { QueryClient, queryOptions } from '@tanstack/react-query';
import { expect, test } from 'vitest';
import { applyChange } from './apply-change.ts';

const withNew = (cards: string[]): string[] => [...new Set([...cards, 'new'])];

/** A board whose answer is on its way, with what it shows until then. */
const beingRead = (shown: string[] | undefined, queryFn: () => Promise<string[]>) => {
  const client = new QueryClient();
  const board = queryOptions({ queryKey: ['board'], queryFn });
  client.setQueryData(board.queryKey, shown);
  return { client, key: board.queryKey, read: client.prefetchQuery(board) };
};

test.each([
  { reading: 'the first', shown: undefined, meanwhile: undefined },
  { reading: 'a later', shown: ['old'], meanwhile: ['old', 'new'] },
])('a change told during $reading reading outlasts its answer', async ({ shown, meanwhile }) => {
  const { client, key, read } = beingRead(shown, async () => ['old', 'other']);
  const applied = applyChange(client, key, withNew);
  expect(client.getQueryData(key)).toEqual(meanwhile);
  await Promise.all([read, applied]);
  expect(client.getQueryData(key)).toEqual(['old', 'other', 'new']);
});

test('a reading that fails is still shown as failed', async () => {
  const error = new Error('away');
  const { client, key, read } = beingRead(['old'], () => Promise.reject(error));
  await Promise.all([read, applyChange(client, key, withNew)]);
  expect(client.getQueryState(key)).toMatchObject({ data: ['old', 'new'], error });
});
