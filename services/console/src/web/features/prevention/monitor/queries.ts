import { useQuery } from '@tanstack/react-query';
import { getRouteApi } from '@tanstack/react-router';
import { background } from '../../../api/client.ts';

export const monitoringKey = ['monitoring'];

export const { useSearch, useNavigate } = getRouteApi('/prevention');

/** Polls without extending the session. */
export const useLive = <T>(
  key: readonly unknown[],
  read: (options: { signal: AbortSignal; headers: typeof background }) => Promise<T>,
) =>
  useQuery({
    queryKey: [...monitoringKey, ...key],
    queryFn: ({ signal }) => read({ signal, headers: background }),
    staleTime: 0,
    refetchInterval: 15_000,
  });

/** `24h` is the last 24 hours. Anything else is a year, quarter or month. */
export const rangeQuery = (period: string): { from: string; to: string } | { period: string } => {
  const [hours, now] = [/^(\d+)h$/.exec(period)?.[1], Date.now()];
  if (hours === undefined) return { period };
  return { from: new Date(now - Number(hours) * 3_600_000).toISOString(), to: new Date(now).toISOString() };
};
