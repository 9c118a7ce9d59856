import type { Query } from '@perennial/client/client';
import type { sessionBodies, visitBodies } from '@perennial/features/billing/field-work/model';
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import { api, background, postDynamicForm } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { instantOf } from '../../../api/user-time.ts';
import { type Field, type Form, given } from '../../../parts/form/fields.ts';

/** Everything here is cached under `ticket`, so that a ticket's live changes refresh its panel. */
export const changes = ['ticket'];

export const sessionsQuery = (query: Query<'get', '/v1/remote-sessions'>) =>
  queryOptions({
    queryKey: ['ticket', query.ticket, 'remote-sessions', query],
    queryFn: async ({ signal }) => ({
      items: await fetchAllPages((page) =>
        api.get('/v1/remote-sessions', { query: { ...query, ...page }, signal, headers: background }),
      ),
    }),
    refetchInterval: 30_000,
  });

export const visitsQuery = (query: Query<'get', '/v1/visits'>) =>
  queryOptions({
    queryKey: ['ticket', query.ticket, 'visits', query],
    queryFn: async ({ signal }) => ({
      items: await fetchAllPages((page) => api.get('/v1/visits', { query: { ...query, ...page }, signal })),
    }),
  });

export const visitQuery = (id: string) =>
  queryOptions({
    queryKey: ['ticket', 'visit', id],
    queryFn: ({ signal }) => api.get('/v1/visits/{id}', { params: { id }, signal }),
  });

export const visitStep =
  (id: string, step: keyof typeof visitBodies) =>
  (body: object, idempotencyKey: string = crypto.randomUUID(), ifMatch?: string) =>
    postDynamicForm(`/v1/visits/{id}/${step}`, { params: { id }, body, idempotencyKey, ifMatch });

export const sessionStep =
  (id: string, step: keyof typeof sessionBodies) =>
  (body: object, idempotencyKey: string = crypto.randomUUID()) =>
    postDynamicForm(`/v1/remote-sessions/{id}/${step}`, { params: { id }, body, idempotencyKey });

/** For steps without a form. They are sent one after the other, so that the last answer to a checklist item wins. */
export const useStep = () => {
  const client = useQueryClient();
  return useMutation({
    scope: { id: 'field-work' },
    mutationFn: (send: () => Promise<unknown>) => send(),
    onSettled: () => client.invalidateQueries({ queryKey: changes }),
  });
};

/** A form whose body is its filled fields. */
export const formOf = (...fields: Field[]): Form => ({
  fields,
  bodyOf: (values) =>
    Object.fromEntries(
      fields.flatMap(({ name, kind, codec }) =>
        Object.values(given(values, name)).map((text = '') => [
          name,
          kind === 'instant' ? instantOf(text) : (codec?.write(text) ?? text),
        ]),
      ),
    ),
});
