/** People, keys, webhooks, deliveries, calendars, the audit trail, and how the parts of the system stand. */
import type { HolidayCoverage } from '@perennial/domain/calendar/coverage';
import type { Role } from '@perennial/domain/scope/rules';
import { queryOptions } from '@tanstack/react-query';
import { ask } from '../../api/http.ts';
import type { Page } from '../migration/queries.ts';

export type RoleGrant = { id: string; role: Role; from: string; expiresAt: string; reason: string };
export type Account = {
  account: string;
  person: string;
  email: string;
  customer?: string;
  lockedUntil?: string;
  roles: RoleGrant[];
};
export type Key = {
  id: string;
  name: string;
  role: Role;
  customer?: string;
  person?: string;
  expiresAt: string;
  revokedAt?: string;
};
export type Webhook = { id: string; url: string; customer?: string; active: boolean };
export const deliveryStates = ['queued', 'sent', 'parked'] as const;
export type Delivery = {
  id: string;
  ticket: string;
  event: string;
  channel: string;
  recipient: string;
  address: string;
  state: (typeof deliveryStates)[number];
  attempts: number;
  lastError?: string;
  createdAt: string;
};
export type CalendarInfo = {
  id: string;
  version: number;
  name: string;
  nameZh?: string;
  tz: string;
  holidayData?: HolidayCoverage;
};
export type System = {
  at: string;
  oldestStartMs: number;
  parkedStarts: number;
  parkedDeliveries: number;
  sealLagMs: number;
  workers: { queue: string; workers: number; lastSeenAt?: string }[] | null;
};
export type AuditRow = {
  leaf: number;
  hash: string;
  event: { stream: string; seq: number; at: string; action: string; actor: { id: string; kind: string } };
};
export type Finding = { ok: boolean; events?: number; size?: number; bad?: { what: string; why: string } };

const listOf = <T>(name: string, path: string, refetchInterval?: number) =>
  queryOptions({
    queryKey: ['admin', name, path],
    queryFn: ({ signal }) => ask<Page<T>>('GET', path, { signal }),
    ...(refetchInterval === undefined ? {} : { refetchInterval }),
  });

export const accountsQuery = listOf<Account>('people', '/v1/people');
export const keysQuery = listOf<Key>('keys', '/v1/keys');
export const webhooksQuery = listOf<Webhook>('webhooks', '/v1/registers/webhooks?limit=200');
export const calendarsQuery = listOf<CalendarInfo>('calendars', '/v1/calendars');

export const deliveriesQuery = (asked: {
  state?: string;
  ticket?: string;
  webhook?: string;
  cursor?: string;
}) => listOf<Delivery>('deliveries', `/v1/deliveries?${new URLSearchParams(asked)}`, 10_000);

export const auditQuery = (asked: {
  stream?: string;
  actor?: string;
  action?: string;
  from?: string;
  cursor?: string;
}) => listOf<AuditRow>('audit', `/v1/audit/events?${new URLSearchParams({ ...asked, limit: '50' })}`);

export const systemQuery = queryOptions({
  queryKey: ['admin', 'system'],
  queryFn: ({ signal }) => ask<System>('GET', '/v1/system', { signal }),
  refetchInterval: 5_000,
});

export const verifyTrail = (stream: string | undefined): Promise<Finding> =>
  ask('GET', `/v1/audit/verify${stream === undefined ? '' : `?stream=${encodeURIComponent(stream)}`}`);
