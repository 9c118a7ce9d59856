/** Upgrades of the fleet: the list, one as it moves, its sites wave by wave, and commands to either. */
import type { PlanWarnings } from '@perennial/domain/upgrade/check/warnings';
import type { UpgradeProgress } from '@perennial/domain/upgrade/progress/progress';
import type { PostedUpgradeCommand } from '@perennial/domain/upgrade/run/commands/schema';
import type { UpgradeRecord, UpgradeState } from '@perennial/domain/upgrade/run/rules';
import type { SiteCommandName } from '@perennial/domain/upgrade/site/commands/rules';
import type { SiteEvidence, SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import type { WithInstants } from '@perennial/intake/features/migration/view';
import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { useFollowed } from '../../api/follow.ts';
import { ask } from '../../api/http.ts';
import { readAgain } from '../../api/refetch.ts';

type Linked = { links: { self: string; temporal?: string } };
/** `warnings`: where one is read by itself, once its plan was checked. */
export type Upgrade = WithInstants<Omit<UpgradeRecord, 'workflow' | 'tenant'>> &
  Linked & { warnings?: WithInstants<PlanWarnings> };
export type Site = WithInstants<Omit<SiteUpgrade, 'workflow' | 'tenant'>> & Linked;
export type SiteWhole = Site & { evidence: WithInstants<SiteEvidence>[] };
type Page<T> = { items: T[]; nextCursor?: string };

const path = (no: string): string => `/v1/upgrades/${encodeURIComponent(no)}`;
const keyOf = (no: string) => ['upgrade', no] as const;

export type UpgradeFilter = { state?: UpgradeState; cursor?: string };

export const upgradesQuery = (filter: UpgradeFilter) =>
  queryOptions({
    queryKey: ['upgrades', filter],
    queryFn: ({ signal }) =>
      ask<Page<Upgrade>>('GET', `/v1/upgrades?${new URLSearchParams(filter)}`, { signal }),
    refetchInterval: 10_000,
  });

export const upgradeQuery = (no: string) =>
  queryOptions({
    queryKey: [...keyOf(no), 'record'],
    queryFn: ({ signal }) => ask<Upgrade>('GET', path(no), { signal }),
  });

/** A wave has 50 at most. 0 is the rehearsal. */
export const waveQuery = (no: string, wave: number) =>
  queryOptions({
    queryKey: [...keyOf(no), 'wave', wave],
    queryFn: ({ signal }) => ask<Page<Site>>('GET', `${path(no)}/sites?wave=${wave}&limit=50`, { signal }),
  });

export const siteQuery = (no: string, site: string) =>
  queryOptions({
    queryKey: [...keyOf(no), 'site', site],
    queryFn: ({ signal }) =>
      ask<SiteWhole>('GET', `${path(no)}/sites/${encodeURIComponent(site)}`, { signal }),
  });

/** Sites move, and are held up, between two events of the upgrade: what is read of them, by the end of its key. */
export const movedSince = (
  before: Pick<WithInstants<UpgradeProgress>, 'atWork'>,
  { atWork }: Pick<WithInstants<UpgradeProgress>, 'atWork'>,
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
  return useFollowed<WithInstants<UpgradeProgress>>(
    `${path(no)}/progress`,
    ['upgrade-progress', no],
    (now, before) => {
      if (now.seq !== before?.seq) void readAgain(client, keyOf(no));
      else for (const key of movedSince(before, now)) void readAgain(client, [...keyOf(no), ...key]);
    },
  );
};

export const useUpgradeCommand = (no: string) => {
  const client = useQueryClient();
  return async (name: PostedUpgradeCommand, body: object, key: string): Promise<Upgrade> => {
    const after = await ask<Upgrade>('POST', `${path(no)}/${name}`, { body, key });
    await client.invalidateQueries({ queryKey: keyOf(no) });
    return after;
  };
};

export const useSiteCommand = (no: string, site: string) => {
  const client = useQueryClient();
  return async (name: SiteCommandName, body: object, key: string): Promise<Site> => {
    const at = `${path(no)}/sites/${encodeURIComponent(site)}/${name}`;
    const after = await ask<Site>('POST', at, { body, key });
    await client.invalidateQueries({ queryKey: keyOf(no) });
    return after;
  };
};
