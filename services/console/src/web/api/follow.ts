/** The progress of a migration or upgrade: fetched once, then updated by server-sent events. */
import { pathOf, type Result } from '@perennial/client/client';
import { type QueryClient, type QueryKey, useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useLocale } from '../i18n/hooks.ts';
import { api } from './client.ts';

/** The delay that browsers use before reconnecting. */
const retryMs = 3_000;

type ProgressPath = `/v1/${'migrations' | 'upgrades'}/{no}/progress`;

type Followed<T> = { data: T | undefined; error: Error | null; live: boolean };

/** An event that arrives during a fetch is newer than its response, so the event wins. */
export const unlessPushed = async <T>(
  client: QueryClient,
  key: QueryKey,
  load: () => Promise<T>,
): Promise<T> => {
  const times = (): number => client.getQueryState(key)?.dataUpdateCount ?? 0;
  const before = times();
  const answer = await load();
  const pushed = client.getQueryData<T>(key);
  return pushed !== undefined && times() > before ? pushed : answer;
};

/** `live` is false while reconnecting. */
export const useFollowed = <P extends ProgressPath, T extends Result<'get', P> = Result<'get', P>>(
  route: P,
  no: string,
  onChange: (now: T, before: T | undefined) => void,
): Followed<T> => {
  // EventSource cannot set headers. The console's host turns `lang` into Accept-Language.
  const path = pathOf(route, { params: { no }, query: { lang: useLocale() } });
  const key = useMemo(() => ['progress', route, no], [route, no]);
  const client = useQueryClient();
  const [live, setLive] = useState(false);
  const latest = useRef(onChange);
  latest.current = onChange;
  const { data, error } = useQuery({
    queryKey: key,
    queryFn: ({ signal }) =>
      unlessPushed(client, key, () => api.get<ProgressPath>(route, { params: { no }, signal }) as Promise<T>),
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
        // Browsers reconnect by themselves, unless the response was not a stream.
        if (source.readyState === EventSource.CLOSED) again = setTimeout(open, retryMs);
      });
      source.addEventListener('progress', (event) => {
        const progress: T = JSON.parse(event.data);
        client.setQueryData(key, progress);
        latest.current(progress, last);
        last = progress;
      });
      source.addEventListener('end', () => source.close());
    };
    open();
    return () => {
      clearTimeout(again);
      source.close();
    };
  }, [client, path, key]);
  return { data, error, live };
};
