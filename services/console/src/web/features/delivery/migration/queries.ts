/** Queries and commands of migrations. */
import type {
  Migration,
  MigrationDetail,
  MigrationProgress,
  QuarantinedRow,
  Query,
} from '@perennial/client/client';
import type { MigrationCommandName } from '@perennial/domain/delivery/migration/run/commands/rules';
import { queryOptions, useQueryClient } from '@tanstack/react-query';
import { api, postDynamicForm } from '../../../api/client.ts';
import { useFollowed } from '../../../api/follow.ts';
import { usePagedList } from '../../../api/paging.ts';
import { readAgain } from '../../../api/refetch.ts';

export type { Migration, MigrationDetail, MigrationProgress, QuarantinedRow };

const migrationKey = (no: string) => ['migration', no] as const;

export const useMigrations = (query: Query<'get', '/v1/migrations'>) =>
  usePagedList({
    queryKey: ['migrations', query],
    fetchPage: (position, signal) => api.get('/v1/migrations', { query: { ...query, ...position }, signal }),
    refetchInterval: 10_000,
  });

export const runQuery = (no: string) =>
  queryOptions({
    queryKey: [...migrationKey(no), 'record'],
    queryFn: ({ signal }) => api.get('/v1/migrations/{no}', { params: { no }, signal }),
  });

export const planQuery = (no: string) =>
  queryOptions({
    queryKey: [...migrationKey(no), 'plan'],
    queryFn: ({ signal }) => api.get('/v1/migrations/{no}/plan', { params: { no }, signal }),
  });

export const reportQuery = (no: string) =>
  queryOptions({
    queryKey: [...migrationKey(no), 'report'],
    queryFn: ({ signal }) => api.get('/v1/migrations/{no}/report', { params: { no }, signal }),
  });

/** A worker reads these rows from the database, so they are cached for a minute. */
export const useHeldRows = (no: string, query: Query<'get', '/v1/migrations/{no}/quarantine'>) =>
  usePagedList({
    queryKey: [...migrationKey(no), 'quarantine', query],
    fetchPage: (position, signal) =>
      api.get('/v1/migrations/{no}/quarantine', {
        params: { no },
        query: { ...query, limit: 100, ...position },
        signal,
      }),
    staleTime: 60_000,
  });

export const useProgress = (no: string) => {
  const client = useQueryClient();
  return useFollowed('/v1/migrations/{no}/progress', no, (now, before) => {
    if (now.seq !== before?.seq) void readAgain(client, runQuery(no).queryKey);
  });
};

export const useMigrationCommand = (no: string) => {
  const client = useQueryClient();
  return async (
    name: MigrationCommandName | 'quarantine/fix' | 'quarantine/waive',
    body: object,
    idempotencyKey: string,
    ifMatch?: string,
  ) => {
    const result = await postDynamicForm(`/v1/migrations/{no}/${name}`, {
      params: { no },
      body,
      idempotencyKey,
      ifMatch,
    });
    await client.invalidateQueries({ queryKey: migrationKey(no) });
    return result;
  };
};
