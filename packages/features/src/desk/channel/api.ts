/** Setting up channels. Credentials go in and never come out. */

import { registerId } from '@perennial/domain/customers/register/id';
import {
  type ChannelKind,
  channelBody,
  channelKinds,
  maxChannels,
  type OpenChannel,
} from '@perennial/domain/desk/channel/schema';
import { invalidField, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { errorText } from '@perennial/messages/coded-error';
import { fromField, msg, type Text } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import { parseJson } from '@perennial/service-kit/body';
import { localeOf, surfaceOf } from '@perennial/service-kit/language';
import { needReason } from '@perennial/service-kit/reason';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { IntakeDeps, Routes } from '../../api-deps.ts';
import { Inconclusive } from './actions/check-result.ts';
import { checks } from './api/checks.ts';
import { channelSchema, channelTestSchema } from './api/responses.ts';

const tag = 'Channels';

const destinations = (settings: unknown): string[] =>
  Object.entries(Object(settings)).flatMap(([name, value]) => {
    if (typeof value === 'object') return destinations(value);
    return /(host|url|provider)$/i.test(name) ? `${name}=${value}` : [];
  });

/** A stored credential is never sent to a new address, which could be used to read it. */
const keptCredentials = (old: OpenChannel | undefined, settings: unknown): object =>
  old && destinations(settings).every((one) => destinations(old.settings).includes(one))
    ? old.credentials
    : {};

const check = async <K extends ChannelKind>(
  channel: OpenChannel<K>,
  deps: IntakeDeps,
  scope: Scope,
): Promise<Pick<z.input<typeof channelTestSchema>, 'result'> & { error?: Text }> => {
  const run = checks[channel.kind];
  const { okAt, error: last } = channel.health;
  if (!run)
    return last
      ? { result: 'failed', error: fromField('error', { ...channel.health, error: last }) }
      : { result: okAt ? 'passed' : 'inconclusive' };
  try {
    await run(channel, deps, scope);
  } catch (e) {
    const error = errorText(e);
    if (e instanceof Inconclusive) return { result: 'inconclusive', error };
    await deps.store.channels.report(channel, error);
    return { result: 'failed', error };
  }
  await deps.store.channels.report(channel);
  return { result: 'passed' };
};

export const routes: Routes = (app, deps) => {
  const { channels, registers } = deps.store;
  const missing = (id: string) => notFound(msg('channel.notFound', { id }));
  route(app, {
    method: 'get',
    path: '/v1/channels',
    permission: 'channel.read',
    summary: 'List channels with their health',
    tag,
    response: list(channelSchema),
    handle: async (c, { respond }) => respond({ items: await channels.list(c.var.scope) }),
  });
  route(app, {
    method: 'put',
    path: '/v1/channels/:id',
    record: 'channel/:id',
    permission: 'channel.manage',
    summary: 'Create or change a channel',
    tag,
    body: channelBody,
    statuses: { 201: 'The channel was created', 200: 'The channel was changed' },
    response: channelSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { reason, kind, name, enabled, ...given } = await readBody();
      const schemas = channelKinds[kind];
      const { id, settings } = parseJson(
        z.object({ id: registerId, settings: schemas.settings }),
        JSON.stringify({ id: c.req.param('id'), settings: given.settings }),
      );
      const old = await channels.open({ tenant: scope.tenant, id });
      if (old && old.kind !== kind)
        throw invalidField('/kind', 'fixed', msg('channel.kindFixed', { id, kind: old.kind }));
      if (!old && (await channels.list(scope)).length >= maxChannels)
        throw invalidField('/id', 'tooMany', msg('channel.tooMany', { max: maxChannels }));
      const { customer }: { customer?: unknown } = Object(settings);
      if (typeof customer === 'string' && !(await registers.get(scope, 'customers', customer)))
        throw invalidField('/settings/customer', 'unknown', msg('inbound.unknownCustomer', { customer }));
      const { credentials } = parseJson(
        z.object({ credentials: schemas.credentials }),
        JSON.stringify({ credentials: { ...keptCredentials(old, settings), ...given.credentials } }),
      );
      const channel = await channels.put(scope, { id, kind, name, enabled, settings, credentials }, reason);
      return respond(channel, old ? 200 : 201);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/channels/:id/test',
    permission: 'channel.manage',
    summary: 'Test a channel against its provider',
    tag,
    response: channelTestSchema,
    handle: async (c, { respond }) => {
      const [{ scope }, id] = [c.var, c.req.param('id')];
      const channel = await channels.open({ tenant: scope.tenant, id });
      if (!channel) throw missing(id);
      const { result, error } = await check(channel, deps, scope);
      return respond({ result, ...(error && { error: findingIn(localeOf(c), error, surfaceOf(c)) }) });
    },
  });
  route(app, {
    method: 'delete',
    path: '/v1/channels/:id',
    record: 'channel/:id',
    permission: 'channel.manage',
    summary: 'Delete a channel and its credentials',
    tag,
    reason: 'always',
    response: channelSchema,
    handle: async (c, { respond }) => {
      const id = c.req.param('id');
      const channel = await channels.remove(c.var.scope, id, needReason(c, msg('channel.removed', { id })));
      if (!channel) throw missing(id);
      return respond(channel);
    },
  });
};
