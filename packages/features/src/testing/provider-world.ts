/** A world with a local WeCom and Aliyun on its clock, and two agents with phones. No channel is set up yet. */
import { providerChannels } from '@perennial/channels/providers';
import { personRow } from '@perennial/domain/customers/register/schema';
import { type Role, type Scope, systemActor } from '@perennial/domain/scope/rules';
import { createLogger } from '@perennial/service-kit/logger';
import type { ChannelDraft } from '@perennial/store/desk/channel/port';
import { fakeAliyun } from '@perennial/testkit/channels/fake-aliyun';
import type { Callback } from '@perennial/testkit/channels/fake-wecom/callbacks';
import { fakeWecom } from '@perennial/testkit/channels/fake-wecom/server';
import type { UseCaseDeps } from '../deps.ts';
import { reducerFlow } from './reducer-flow.ts';
import { aBody } from './tenant.ts';
import { openWorld, type World } from './world.ts';

export const vendor: Scope = { tenant: 'north', actor: systemActor, requestId: 'test' };
export const phones = { ann: '13800000001', bob: '13800000002' };

export const openProviderWorld = async (channelTestMs = 0) => {
  const now = (): number => world.clock.now;
  const [wecom, aliyun] = await Promise.all([fakeWecom(now), fakeAliyun(now)]);
  const allow = [wecom.host, aliyun.host];
  const world: World = await openWorld(() => ({ webhookAllow: allow, channelTestMs }));
  const { store } = world;
  world.flow.answer = reducerFlow(store, now).answer;
  const deps: UseCaseDeps = {
    store,
    now,
    logger: createLogger('intake', 'silent'),
    command: (workflowId, envelope) => world.flow.answer({ workflowId, envelope }),
  };
  const addPerson = async (id: string, more: object, role?: Role): Promise<void> => {
    await store.registers.put(
      vendor,
      'people',
      [personRow.parse({ id, name: id, locale: 'en', ...more })],
      'test',
    );
    const grant = { person: id, from: now(), expiresAt: now() + 30 * 86_400_000, reason: 'test' };
    if (role) await store.identity.grants.grant(vendor, { ...grant, role });
    wecom.members.add(id);
  };
  await addPerson(
    'ann',
    { contacts: { wecom: 'Ann', phone: '+86 138 0000 0001', email: 'ann@vendor.example' } },
    'agent',
  );
  await addPerson(
    'bob',
    { contacts: { wecom: 'bob', phone: phones.bob, email: 'bob@vendor.example' } },
    'agent',
  );
  return {
    ...world,
    wecom,
    aliyun,
    allow,
    deps,
    addPerson,
    senders: providerChannels(store, allow, now),
    async setUp(...channels: ChannelDraft[]): Promise<void> {
      for (const channel of channels) await store.channels.put(vendor, channel, 'test');
    },
    open: async (over: object = {}): Promise<string> =>
      (await world.as('agent', 'POST', '/v1/tickets', { body: aBody(over) })).json.no,
    ticket: async (no: string) => (await store.tickets.get(vendor, no))?.record,
    post: ({ query, body }: Callback, channel = 'app') =>
      world.as(undefined, 'POST', `/hooks/wecom/north/${channel}${query}`, { raw: body, type: 'text/xml' }),
    close: async (): Promise<void> =>
      void (await Promise.all([world.close(), wecom.close(), aliyun.close()])),
  };
};

export type ProviderWorld = Awaited<ReturnType<typeof openProviderWorld>>;
