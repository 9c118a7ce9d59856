/** Reads and writes single rows of the registers. */
import { ApiError } from '@perennial/client/client';
import type { RegisterName, RegisterRow } from '@perennial/domain/customers/register/schema';
import { absentEtag } from '@perennial/domain/platform/version/rules';
import { queryOptions } from '@tanstack/react-query';
import { api, fetchEtag, problemOf, reasonHeader } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { type Json, valueAt } from '../../../parts/form/bind.ts';

export const rowsQuery = <N extends RegisterName>(name: N) =>
  queryOptions({
    queryKey: ['register', name],
    queryFn: async ({ signal }) => {
      const items = await fetchAllPages((position) =>
        api.get('/v1/registers/{name}', { params: { name }, query: { limit: 500, ...position }, signal }),
      );
      return { items: items as RegisterRow<N>[] };
    },
  });

export const fetchRow = async <N extends RegisterName>(name: N, id: string): Promise<RegisterRow<N>> =>
  (await api.get('/v1/registers/{name}/{id}', { params: { name, id } })) as RegisterRow<N>;

/** Changes only the given fields; `null` clears one. Without a reason, the API refuses to change an existing row. */
export const patchRow = (name: RegisterName, patch: Json, ifMatch: string, reason?: string) =>
  api.post('/v1/registers/{name}/import', {
    params: { name },
    ifMatch,
    body: new Blob([JSON.stringify([patch])]),
    headers: { 'Content-Type': 'application/json', ...reasonHeader(reason) },
  });

/** Patches a row based on its current content. `patchOf` returns undefined to change nothing. */
export const updateRow = async <N extends RegisterName>(
  name: N,
  id: string,
  patchOf: (row: RegisterRow<N>) => Json | undefined,
  reason?: string,
): Promise<void> => {
  const etag = await fetchEtag(`${name}/${id}`);
  const patch = patchOf(await fetchRow(name, id));
  if (patch) await patchRow(name, { ...patch, id }, etag, reason);
};

/** `taken` is the error for an id that exists already, and `field` the input that shows it. */
export const createRow = async (
  name: RegisterName,
  row: Json,
  taken: string,
  field = 'id',
): Promise<void> => {
  try {
    await patchRow(name, row, absentEtag);
  } catch (error) {
    const problem = problemOf(error);
    if (!problem?.errors) throw error;
    const errors = problem.errors.map((fault) => {
      if (fault.path === '/reason') return { ...fault, path: `/${field}`, message: taken };
      return fault.path === '/0/id' ? { ...fault, path: `/${field}` } : fault;
    });
    throw new ApiError(problem.status, { ...problem, errors });
  }
};

const changedMembers = (before: unknown, after: unknown): Json =>
  Object.fromEntries(
    Object.keys({ ...Object(before), ...Object(after) })
      .filter((key) => JSON.stringify(valueAt(before, key)) !== JSON.stringify(valueAt(after, key)))
      .map((key) => [key, valueAt(after, key) ?? null]),
  );

/** The fields that differ, so that a colleague's change to another field in the meantime is kept. */
export const patchOf = (name: RegisterName, before: { id: string }, after: Json): Json => {
  const patch: Json = { ...changedMembers(before, after), id: before.id };
  // The API merges a person's contacts by member.
  if (name === 'people' && 'contacts' in patch)
    patch.contacts = changedMembers(valueAt(before, 'contacts'), after.contacts);
  return patch;
};
