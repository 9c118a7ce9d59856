import { QueryClient, QueryObserver } from '@tanstack/react-query';
import { expect, test } from 'vitest';
import { readAgain } from './refetch.ts';

test('a change that is told while a page is being read is seen on it', async () => {
  const client = new QueryClient();
  const answers: ((text: string) => void)[] = [];
  const queryFn = () =>
    new Promise<string>((resolve) => {
      answers.push(resolve);
    });
  const page = new QueryObserver(client, { queryKey: ['run', 1], queryFn });
  const leave = page.subscribe(() => undefined);
  const again = readAgain(client, ['run']);
  answers[0]?.('before');
  await expect.poll(() => answers).toHaveLength(2);
  answers[1]?.('after');
  await again;
  expect(page.getCurrentResult().data).toBe('after');
  leave();
  client.clear();
});
