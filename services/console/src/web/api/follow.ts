/** Long-running work as it moves: read once, then told at every change. */
import { type QueryClient, type QueryKey, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef, useState } from 'react';
import { ask } from './http.ts';

/** As browsers wait before they try again. */
const retryMs = 3_000;

type Followed<T> = { data: T | undefined; error: Error | null; live: boolean };

/** What was told while an answer was on its way is newer than the answer, and stays. */
export const unlessTold = async <T>(
  client: QueryClient,
  key: QueryKey,
  ask: () => Promise<T>,
): Promise<T> => {
  const times = (): number => client.getQueryState(key)?.dataUpdateCount ?? 0;
  const before = times();
  const answer = await ask();
  const told = client.getQueryData<T>(key);
  return told !== undefined && times() > before ? told : answer;
};

/** `live` is false while the connection is being found again. `onChange` hears of what is told, and what was told before it. */
export const useFollowed = <T>(
  path: string,
  key: readonly unknown[],
  onChange: (now: T, before: T | undefined) => void,
): Followed<T> => {
  const client = useQueryClient();
  const [live, setLive] = useState(false);
  const told = useRef(onChange);
  told.current = onChange;
  const at = useRef(key);
  const { data, error } = useQuery({
    queryKey: key,
    queryFn: ({ signal }) => unlessTold(client, key, () => ask<T>('GET', path, { signal })),
  });
  useEffect(() => {
    let last: T | undefined;
    let source: EventSource;
    let again: ReturnType<typeof setTimeout> | undefined;
    const open = (): void => {
      source = new EventSource(path);
      source.addEventListener('open', () => setLive(true));
      source.addEventListener('error', () => {
        setLive(false);
        // The browser finds a lost connection again, but gives up for good where something else than a stream answers.
        if (source.readyState === EventSource.CLOSED) again = setTimeout(open, retryMs);
      });
      source.addEventListener('progress', (event) => {
        const progress: T = JSON.parse(event.data);
        client.setQueryData(at.current, progress);
        told.current(progress, last);
        last = progress;
      });
      source.addEventListener('end', () => source.close());
    };
    open();
    return () => {
      clearTimeout(again);
      source.close();
    };
  }, [client, path]);
  return { data, error, live };
};
