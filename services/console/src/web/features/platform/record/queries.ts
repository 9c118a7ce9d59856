/** Requests for any record type. Their paths come from the type's definition, so the typed client cannot check them. */
import type { RecordType } from '@perennial/domain/platform/record/define';
import { queryOptions } from '@tanstack/react-query';
import { api } from '../../../api/client.ts';
import { usePagedList } from '../../../api/paging.ts';

export type Shown = {
  state?: string;
  customer?: string;
  overdue?: boolean;
  outcome?: string;
  openedAt: string;
  closedAt?: string;
};
type Page = { items: Shown[]; nextCursor?: string };

type Request = <T>(path: string, input: object) => Promise<T>;
const { get, post } = api as unknown as Record<'get' | 'post', Request>;

export const useRecords = ({ path }: RecordType, state: string | undefined) =>
  usePagedList({
    queryKey: [path, 'list', state],
    fetchPage: (position, signal) =>
      get<Page>(`/v1/${path}`, { query: { state, ...position, limit: 50 }, signal }),
  });

export const recordQuery = ({ path }: RecordType, id: string) =>
  queryOptions({
    queryKey: [path, 'one', id],
    queryFn: ({ signal }) => get<Shown>(`/v1/${path}/{id}`, { params: { id }, signal }),
  });

/** Creates a record, or updates the one with this id. */
export const saveRecord = (
  { path }: RecordType,
  body: object,
  id?: string,
  ifMatch?: string,
): Promise<Shown> =>
  post(id === undefined ? `/v1/${path}` : `/v1/${path}/{id}`, { params: { id }, body, ifMatch });
