/** Runs of migrations: the list, one run as it moves, its plan, rows that are held back, and commands. */
import type { ReadEvent } from '@perennial/domain/audit/rules';
import type { HeldRow } from '@perennial/domain/migration/job/rules';
import type { Plan } from '@perennial/domain/migration/plan/rules';
import type { Progress as DomainProgress } from '@perennial/domain/migration/progress/progress';
import type { MigrationReport, TableRuleCount } from '@perennial/domain/migration/report/rules';
import type { HeldRowState } from '@perennial/domain/migration/row/rules';
import type { MigrationCommandName } from '@perennial/domain/migration/run/commands/rules';
import type { RunView, WithInstants } from '@perennial/intake/features/migration/view';
import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { useFollowed } from '../../api/follow.ts';
import { ask } from '../../api/http.ts';
import { readAgain } from '../../api/refetch.ts';

/** `ruleCounts`: only where one run is asked for, and once a load or a rehearsal was verified. */
export type Run = RunView & { ruleCounts?: { load: string; items: TableRuleCount[] } };
export type Progress = WithInstants<DomainProgress>;
export type Held = HeldRow & { id: string };
export type Page<T> = { items: T[]; nextCursor?: string };

const path = (no: string): string => `/v1/migrations/${encodeURIComponent(no)}`;
const keyOf = (no: string) => ['migration', no] as const;

/** Without what is undefined. */
const queryOf = (asked: object): string =>
  new URLSearchParams(
    Object.entries(asked).flatMap(([name, value]) => (value ? [[name, `${value}`]] : [])),
  ).toString();

export type RunFilter = { state?: string; customer?: string; cursor?: string };
export const runsQuery = (filter: RunFilter) =>
  queryOptions({
    queryKey: ['migrations', filter],
    queryFn: ({ signal }) => ask<Page<Run>>('GET', `/v1/migrations?${queryOf(filter)}`, { signal }),
    refetchInterval: 10_000,
  });

export const runQuery = (no: string) =>
  queryOptions({
    queryKey: [...keyOf(no), 'record'],
    queryFn: ({ signal }) => ask<Run>('GET', path(no), { signal }),
  });

export const planQuery = (no: string) =>
  queryOptions({
    queryKey: [...keyOf(no), 'plan'],
    queryFn: ({ signal }) => ask<{ plan: Plan; text: string }>('GET', `${path(no)}/plan`, { signal }),
  });

export type Report = { document: { hash?: string; report?: MigrationReport }; timeline: ReadEvent[] };
export const reportQuery = (no: string) =>
  queryOptions({
    queryKey: [...keyOf(no), 'report'],
    queryFn: ({ signal }) => ask<Report>('GET', `${path(no)}/report`, { signal }),
  });

export type HeldFilter = { table?: string; state?: HeldRowState; cursor?: string };
/** Asked of a worker, which reads the databases: kept for a moment, and not asked again by itself. */
export const heldQuery = (no: string, filter: HeldFilter) =>
  queryOptions({
    queryKey: [...keyOf(no), 'held', filter],
    queryFn: ({ signal }) =>
      ask<Page<Held>>('GET', `${path(no)}/quarantine?${queryOf({ ...filter, limit: 25 })}`, { signal }),
    staleTime: 60_000,
  });

export const useProgress = (no: string) => {
  const client = useQueryClient();
  return useFollowed<Progress>(`${path(no)}/progress`, [...keyOf(no), 'progress'], (now, before) => {
    if (now.seq !== before?.seq) void readAgain(client, runQuery(no).queryKey);
  });
};

type Posted = MigrationCommandName | 'quarantine/fix' | 'quarantine/waive';

export const useMigrationCommand = (no: string) => {
  const client = useQueryClient();
  return async <T = Run>(name: Posted, body: object, key: string): Promise<T> => {
    const answer = await ask<T>('POST', `${path(no)}/${name}`, { body, key });
    await client.invalidateQueries({ queryKey: keyOf(no) });
    return answer;
  };
};
