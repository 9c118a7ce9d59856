/** People choose for themselves where their notifications go. Their addresses are edited in the register. */
import { invalidField, notFound } from '@perennial/domain/errors';
import { addressOn } from '@perennial/domain/platform/notice/channel';
import { type PreferredChannel, preferredChannels } from '@perennial/domain/platform/notice/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../../api-deps.ts';
import type { Store } from '../../../../store.ts';

const channel = z.enum(preferredChannels);
const body = z.strictObject({ channel });
const response = z.object({
  channel,
  available: z
    .array(channel)
    .describe('Email, and the channels that are set up and on which the caller has an address'),
});

const choicesOf = async ({ registers, channels }: Store, { customer, ...scope }: Scope) => {
  const person = await registers.get(scope, 'people', scope.actor.id);
  const isSetUp: Record<PreferredChannel, boolean> = {
    email: true,
    wecom: customer === undefined && (await channels.enabled('wecom-app', scope.tenant)).length > 0,
    sms: (await channels.enabled('aliyun-sms', scope.tenant))[0]?.settings.noticeTemplate !== undefined,
  };
  const available = preferredChannels.filter(
    (one) => one === 'email' || (isSetUp[one] && person && addressOn(person.contacts, one)),
  );
  return { scope, person, available };
};

export const preferredChannelRoutes: Routes = (app, { store }) => {
  const common = {
    path: '/v1/me/preferred-channel',
    record: 'people/:actor',
    permission: 'session.own',
    tag: 'Sessions',
    response,
  } as const;
  route(app, {
    ...common,
    method: 'get',
    summary: 'Get the channel on which the caller is notified',
    handle: async (c, { respond }) => {
      const { person, available } = await choicesOf(store, c.var.scope);
      return respond({ channel: person?.preferredChannel ?? 'email', available });
    },
  });
  route(app, {
    ...common,
    method: 'post',
    summary: 'Choose the channel on which the caller is notified',
    description: 'Email remains the fallback. Pages ignore this choice.',
    body,
    handle: async (c, { readBody, respond }) => {
      const { channel } = await readBody();
      const { scope, person, available } = await choicesOf(store, c.var.scope);
      if (!person) throw notFound(msg('preferredChannel.noPerson'));
      if (!available.includes(channel))
        throw invalidField('/channel', 'unavailable', msg('preferredChannel.unavailable'));
      await store.registers.import(scope, 'people', [{ ...person, preferredChannel: channel }], {
        reason: 'Chosen by the person',
        basedOn: new Map([[person.id, person]]),
      });
      return respond({ channel, available });
    },
  });
};
