/** Queries and commands of people, their roles and invitations. */
import type { Invitation, PersonOverview, RoleGrant } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api, postForm } from '../../api/client.ts';
import { instantOf } from '../../parts/form/fields.ts';
import { updateRow } from '../register/index.ts';

export const peopleQuery = queryOptions({
  queryKey: ['admin', 'people'],
  queryFn: ({ signal }) => api.get('/v1/people/overview', { signal }),
});

export const trainingQuery = (person: string) =>
  queryOptions({
    queryKey: ['admin', 'training', person],
    queryFn: ({ signal }) => api.get('/v1/training', { query: { person }, signal }),
  });

const endOf = (date = ''): string => instantOf(`${date}T23:59`);

type Training = { course?: string; version?: string; date?: string; expiresAt?: string };

export const recordTraining = (
  person: string,
  { course = 'signing', version = '1', date, expiresAt }: Training,
) =>
  postForm('/v1/training', {
    body: { person, course, version, date: instantOf(`${date}T00:00`), expiresAt: endOf(expiresAt) },
  });

type Grant = { role?: string; expiresAt?: string; reason?: string };

/** Approvals and escalations notify by the roles in the person's row, so the row follows the grants. */
export const grantRole = async (id: string, { role = '', expiresAt, reason }: Grant): Promise<void> => {
  await postForm('/v1/people/{id}/roles', {
    params: { id },
    body: { role, expiresAt: endOf(expiresAt), reason },
  });
  await updateRow(
    'people',
    id,
    ({ roles }) => (roles.includes(role) ? undefined : { roles: [...roles, role] }),
    reason,
  );
};

export const revokeRole = async ({ id, roles: held }: PersonOverview, grant: RoleGrant, reason?: string) => {
  await postForm('/v1/people/{id}/roles/{grant}/revoke', {
    params: { id, grant: grant.id },
    body: { reason },
  });
  if (held.some((other) => other.id !== grant.id && other.role === grant.role)) return;
  await updateRow(
    'people',
    id,
    ({ roles }) => ({ roles: roles.filter((role) => role !== grant.role) }),
    reason,
  );
};

export const invite = (id: string, body: { email?: string; reason?: string }): Promise<Invitation> =>
  postForm('/v1/people/{id}/invite', {
    params: { id },
    body: { ...body, showLink: true, cancelEarlier: true },
  });
