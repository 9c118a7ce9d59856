/** The scratch vendor's master data, people and keys. */
import { randomBytes, randomUUID } from 'node:crypto';
import type { Body, Client, Result } from '@perennial/client/client';
import { type Ask, enrol, nextCode } from '@perennial/devstack/demo/login';
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { contractRow } from '@perennial/domain/contracts/contract/schema';
import {
  customerRow,
  groupRow,
  moduleRow,
  personRow,
  siteRow,
} from '@perennial/domain/customers/register/schema';
import { impacts, requiredLevels, urgencies } from '@perennial/domain/desk/ticket/rules';
import { requiredCourse } from '@perennial/domain/platform/access/training';
import { scratchPrefix } from '@perennial/domain/platform/vendor/scratch';
import { isCustomerRole, type Role } from '@perennial/domain/scope/rules';
import { operatorScope } from '../vendor/with-store.ts';
import { type Context, clientOf } from './context.ts';

export const reason = 'perennial qualify';
export const [customer, otherCustomer] = ['customer-a', 'customer-b'];
export const responseMs = 5_000;

/** Keys and roles expire by themselves, in case the run is killed. */
const accessMs = 15 * 60_000;

export const scratchTenant = (startedAt: number): string => `${scratchPrefix}${startedAt}`;

/** The second vendor of the isolation check. It has nothing but a key. */
export const neighbourOf = (tenant: string): string => `${tenant}-b`;

/** Whether it belongs to a run that cannot still be going. */
export const isExpiredScratch = (tenant: string, now: number): boolean =>
  tenant.startsWith(scratchPrefix) && Number(tenant.slice(scratchPrefix.length)) < now - accessMs;

const each = <T>(names: readonly string[], value: T): Record<string, T> =>
  Object.fromEntries(names.map((name) => [name, value]));

const hours = { kind: '24x7' };
const clocks = [
  { name: 'response', targetMs: responseMs, hours },
  { name: 'resolution', targetMs: 3_600_000, hours },
];

export const serviceTerms = {
  matrix: each(impacts, each(urgencies, 'P3')),
  levels: each(requiredLevels, { clocks }),
  autoCloseAfterMs: dayMs,
  // A ticket's workflow runs until it can no longer be reopened.
  reopenWithinMs: 1_000,
};

export const createScratchVendor = async ({ store, tenant }: Context): Promise<void> => {
  const scope = operatorScope(tenant);
  const { registers, contracts } = store;
  await registers.put(
    scope,
    'customers',
    [customer, otherCustomer].map((id) => customerRow.parse({ id, name: id })),
    reason,
  );
  await registers.put(scope, 'groups', [groupRow.parse({ id: 'support', name: 'Support' })], reason);
  await registers.put(
    scope,
    'modules',
    [moduleRow.parse({ id: 'quality', name: 'Quality', ownerGroup: 'support' })],
    reason,
  );
  await registers.put(
    scope,
    'sites',
    [siteRow.parse({ id: 'plant', name: 'Plant', customer, modules: ['quality'] })],
    reason,
  );
  const dateIn = (days: number): string => new Date(Date.now() + days * dayMs).toISOString().slice(0, 10);
  const contract = contractRow.parse({
    id: 'qualification',
    customer,
    from: dateIn(-1),
    to: dateIn(2),
    ...serviceTerms,
  });
  await contracts.put(scope, contract, { reason });
};

export const addKey = async (
  context: Context,
  role: Role,
  of?: string,
): Promise<{ id: string; api: Client }> => {
  const { key, secret } = await context.store.keys.create(operatorScope(context.tenant), {
    role,
    name: reason,
    expiresAt: Date.now() + accessMs,
    ...(of && { customer: of }),
  });
  context.credentials.push(secret);
  return { id: key.id, api: clientOf(context, secret) };
};

export type Signer = { name: string; email: string; password: string; totpSecret: string; api: Client };

/** Accepts an invitation, chooses a password and enrols an authenticator. */
export const addPerson = async (context: Context, role: Role): Promise<Signer> => {
  const { identity, registers } = context.store;
  const scope = operatorScope(context.tenant);
  const person = `tester-${randomBytes(6).toString('hex')}`;
  const [name, email, password] = [
    `Test ${role}`,
    `${person}@qualify.invalid`,
    randomBytes(24).toString('base64url'),
  ];
  const [from, expiresAt] = [Date.now() - 60_000, Date.now() + accessMs];
  const bound = isCustomerRole(role) ? { customer } : {};
  await registers.put(
    scope,
    'people',
    [personRow.parse({ id: person, name, contacts: { email }, ...bound })],
    reason,
  );
  const course = requiredCourse[role];
  if (course) await identity.training.add(scope, { person, course, version: '1', date: from, expiresAt });
  await identity.grants.grant(scope, { person, role, from, expiresAt, reason, ...bound });
  const link = await identity.links.create(
    scope,
    { person, purpose: 'invitation', email, expiresAt, ...bound },
    { reason },
  );
  await clientOf(context).post('/auth/links/accept', { body: { token: link.secret, password } });
  let session = '';
  const ask: Ask = async (path, body, token) => {
    const response = await context.fetch(context.address + path, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', ...(token && { Authorization: `Bearer ${token}` }) },
      body: JSON.stringify(body),
    });
    if (!response.ok) throw new Error(`POST ${path} failed with status ${response.status}`);
    const reply: Awaited<ReturnType<Ask>> = JSON.parse(await response.text());
    session = reply.token ?? session;
    return reply;
  };
  const totpSecret = await enrol(ask, email, password);
  context.credentials.push(session);
  return { name, email, password, totpSecret, api: clientOf(context, session) };
};

export const openTicket = (api: Client, site = 'plant'): Promise<Result<'post', '/v1/tickets'>> =>
  api.post('/v1/tickets', {
    idempotencyKey: randomUUID(),
    body: {
      title: 'Qualification test',
      description: 'Opened by perennial qualify.',
      site,
      module: 'quality',
      impact: 'user',
      urgency: 'low',
      requester: { name: 'Test requester', email: 'requester@qualify.invalid' },
    },
  });

export const cancelTicket = (api: Client, no: string): Promise<unknown> =>
  api.post('/v1/tickets/{no}/cancel', { params: { no }, body: { reason }, idempotencyKey: randomUUID() });

type SignBody = Body<'post', '/v1/approvals/{no}/sign'>;

/** Gets a challenge, and returns the correct response to it. */
export const prepareSignature = async (
  signer: Signer,
  no: string,
  verdict: SignBody['verdict'] = 'approve',
): Promise<SignBody> => {
  const totp = await nextCode(signer);
  const { challenge, manifest } = await signer.api.post('/v1/approvals/{no}/challenge', {
    params: { no },
    body: { verdict, reason },
  });
  return { challenge, verdict, reason, meaning: manifest.meaning, password: signer.password, totp };
};

export const submitSignature = (
  { api }: Signer,
  no: string,
  body: SignBody,
): Promise<Result<'post', '/v1/approvals/{no}/sign'>> =>
  api.post('/v1/approvals/{no}/sign', { params: { no }, body });
