/** Queries and commands of people, their roles and invitations. */

import type { Invitation, PersonOverview, RoleGrant } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api, postForm } from '../../../api/client.ts';
import { instantOf } from '../../../api/user-time.ts';

export const peopleQuery = queryOptions({
  queryKey: ['admin', 'people'],
  queryFn: ({ signal }) => api.get('/v1/people/overview', { signal }),
});

export const trainingQuery = (person: string) =>
  queryOptions({
    queryKey: ['admin', 'training', person],
    queryFn: ({ signal }) => api.get('/v1/training', { query: { person }, signal }),
  });

export const handoverQuery = (id: string) =>
  queryOptions({
    queryKey: ['admin', 'duties', id],
    queryFn: ({ signal }) => api.get('/v1/people/{id}/handover', { params: { id }, signal }),
  });

export const auditGrantsQuery = queryOptions({
  queryKey: ['admin', 'audit-grants'],
  queryFn: ({ signal }) => api.get('/v1/audit-grants', { signal }),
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

type Grant = { role?: string; expiresAt?: string; period?: string; reason?: string };

export const grantRole = (id: string, { role = '', expiresAt, period, reason }: Grant) =>
  postForm('/v1/people/{id}/roles', {
    params: { id },
    body: { role, expiresAt: endOf(expiresAt), period, reason },
  });

export const revokeRole = ({ id }: PersonOverview, grant: RoleGrant, reason?: string) =>
  postForm('/v1/people/{id}/roles/{grant}/revoke', {
    params: { id, grant: grant.id },
    body: { reason },
  });

export const invite = (
  id: string,
  body: { email?: string; reason?: string; showLink?: boolean },
): Promise<Invitation> =>
  postForm('/v1/people/{id}/invite', {
    params: { id },
    body: { ...body, cancelEarlier: true },
  });
