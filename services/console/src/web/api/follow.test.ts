import { QueryClient } from '@tanstack/react-query';
import { expect, test } from 'vitest';
import { unlessPushed } from './follow.ts';

test('an answer that was overtaken by an event does not bring back what was before it', async () => {
  const client = new QueryClient();
  const queryKey = ['run'];
  const read = (during: () => void) =>
    client.fetchQuery({
      queryKey,
      queryFn: () =>
        unlessPushed(client, queryKey, async () => {
          during();
          return 'as it was asked';
        }),
    });
  await read(() => client.setQueryData(queryKey, 'told'));
  expect(client.getQueryData(queryKey)).toBe('told');
  await read(() => undefined);
  expect(client.getQueryData(queryKey)).toBe('as it was asked');
  client.clear();
});
