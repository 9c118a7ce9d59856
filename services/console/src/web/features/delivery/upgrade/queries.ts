/** Queries and commands of upgrades and their sites. */
import type { Query, SiteUpgrade, UpgradeDetail, UpgradeProgress } from '@perennial/client/client';
import type { PostedUpgradeCommand } from '@perennial/domain/delivery/upgrade/run/commands/schema';
import type { SiteCommandName } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { api, background, postDynamicForm } from '../../../api/client.ts';
import { useFollowed } from '../../../api/follow.ts';
import { firstPage, usePagedList } from '../../../api/paging.ts';
import { readAgain } from '../../../api/refetch.ts';

export type { SiteUpgrade, UpgradeDetail };

const upgradeKey = (no: string) => ['upgrade', no] as const;

export const useUpgrades = (query: Query<'get', '/v1/upgrades'>) =>
  usePagedList({
    queryKey: ['upgrades', query],
    fetchPage: (position, signal) => api.get('/v1/upgrades', { query: { ...query, ...position }, signal }),
    refetchInterval: 10_000,
  });

export const upgradeQuery = (no: string) =>
  queryOptions({
    queryKey: [...upgradeKey(no), 'record'],
    queryFn: ({ signal }) => api.get('/v1/upgrades/{no}', { params: { no }, signal }),
  });

export const upgradePlanQuery = (no: string) =>
  queryOptions({
    queryKey: [...upgradeKey(no), 'plan'],
    queryFn: ({ signal }) => api.get('/v1/upgrades/{no}/plan', { params: { no }, signal }),
  });

/** A wave has at most 50 sites. Wave 0 is the rehearsal. */
export const waveQuery = (no: string, wave: number) =>
  queryOptions({
    queryKey: [...upgradeKey(no), 'wave', wave],
    queryFn: ({ signal }) =>
      api.get('/v1/upgrades/{no}/sites', {
        params: { no },
        query: { wave, limit: 50, ...firstPage },
        signal,
      }),
  });

export const siteQuery = (no: string, site: string) =>
  queryOptions({
    queryKey: [...upgradeKey(no), 'site', site],
    queryFn: ({ signal }) => api.get('/v1/upgrades/{no}/sites/{site}', { params: { no, site }, signal }),
  });

/** Sites also change between two events of the upgrade. Returns the suffixes of the query keys to refetch. */
export const movedSince = (
  before: Pick<UpgradeProgress, 'atWork'>,
  { atWork }: Pick<UpgradeProgress, 'atWork'>,
): (readonly ['wave', number] | readonly ['site', string])[] => {
  const known = new Map(before.atWork.map((one) => [one.site, JSON.stringify(one)]));
  const moved = atWork.filter((one) => known.get(one.site) !== JSON.stringify(one));
  return [
    ...[...new Set(moved.map(({ wave }) => wave))].map((wave) => ['wave', wave] as const),
    ...moved.map(({ site }) => ['site', site] as const),
  ];
};

export const useUpgradeProgress = (no: string) => {
  const client = useQueryClient();
  return useFollowed('/v1/upgrades/{no}/progress', no, (now, before) => {
    if (now.seq !== before?.seq) void readAgain(client, upgradeKey(no));
    else for (const key of movedSince(before, now)) void readAgain(client, [...upgradeKey(no), ...key]);
  });
};

export const useUpgradeCommand = (no: string) => {
  const client = useQueryClient();
  return async (name: PostedUpgradeCommand, body: object, idempotencyKey: string): Promise<void> => {
    await postDynamicForm(`/v1/upgrades/{no}/${name}`, { params: { no }, body, idempotencyKey });
    await client.invalidateQueries({ queryKey: upgradeKey(no) });
  };
};

export const useSiteCommand = (no: string, site: string) => {
  const client = useQueryClient();
  return async (name: SiteCommandName, body: object, idempotencyKey: string): Promise<void> => {
    await postDynamicForm(`/v1/upgrades/{no}/sites/{site}/${name}`, {
      params: { no, site },
      body,
      idempotencyKey,
    });
    await client.invalidateQueries({ queryKey: upgradeKey(no) });
  };
};

export const tasksQuery = (no: string, site: string) =>
  queryOptions({
    queryKey: [...upgradeKey(no), 'tasks', site],
    queryFn: ({ signal }) =>
      api.get('/v1/upgrades/{no}/sites/{site}/tasks', { params: { no, site }, headers: background, signal }),
    refetchInterval: 2_000,
  });
