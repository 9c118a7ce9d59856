import type { Site } from '@perennial/domain/customers/register/schema';
import { invalidField, notFound } from '@perennial/domain/errors';
import type { StoredRecord } from '@perennial/domain/platform/record/define';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { readReason } from '@perennial/service-kit/reason';
import { everyItem } from '@perennial/store/every-item';
import type { PlatformStore } from '@perennial/store/open';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import type { Context } from 'hono';
import type { z } from 'zod';
import { parseFileAs, readFileBody } from './read-file.ts';

export const siteOf = async ({ registers }: PlatformStore, scope: Scope, id: string): Promise<Site> => {
  const site = await registers.get(scope, 'sites', id);
  if (!site) throw notFound(msg('site.unknown', { site: id }));
  return site;
};

/** Customers may not list the register, but see their own sites here. */
export const sitesOf = async (
  { registers }: Pick<PlatformStore, 'registers'>,
  { tenant, customer, requestId }: Scope,
): Promise<Site[]> => {
  const scope = { tenant, requestId, actor: systemActor };
  return everyItem((page) =>
    registers.list(scope, 'sites', { ...page, ...(customer !== undefined && { where: { customer } }) }),
  );
};

/** A policy is JSON or YAML. Its reason is a member, or the `X-Reason` header. A blank member is none. */
export const readPolicy = async <T extends { reason?: string | undefined }>(
  c: Context,
  schema: z.ZodType<T>,
): Promise<T> => {
  const file = await readFileBody(c);
  const members: Record<string, unknown> = Object(file.value);
  if (typeof members.reason === 'string' && members.reason.trim() === '') delete members.reason;
  const policy = parseFileAs(schema, file);
  return { ...policy, reason: policy.reason ?? readReason(c) };
};

type Policy = StoredRecord & { id: string; settings: object };

/** @throws DomainError `request.invalid` if the settings change and there is no reason. */
export const savePolicy = async <R extends Policy>(
  policies: RecordRepository<R>,
  scope: Scope,
  draft: Omit<R, 'tenant' | 'rev' | 'no'> & Pick<Policy, 'id' | 'settings' | 'customer'>,
  reason: string | undefined,
): Promise<R> => {
  const { id, settings, customer } = draft;
  const found = await policies.create(scope, draft, 'created');
  const saved = await policies.update(scope, id, (old) => {
    const [before, after] = [canonicalText(old.settings), canonicalText(settings)];
    if (before === after && old.customer === customer) return undefined;
    if (reason === undefined) throw invalidField('/reason', 'required', msg('reason.required'));
    const changes = [{ path: '/settings', old: JSON.parse(before), new: JSON.parse(after) }];
    return { record: { ...old, settings, customer }, action: 'changed', reason, changes };
  });
  return saved ?? found;
};
