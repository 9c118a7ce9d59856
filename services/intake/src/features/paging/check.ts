import { randomUUID } from 'node:crypto';
import { aliyunApi } from '@perennial/channels/aliyun/api';
import { placeCall, sendSms } from '@perennial/channels/aliyun/send';
import { guardedFetch } from '@perennial/channels/guarded-fetch';
import type { OpenChannel } from '@perennial/domain/channel/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { english } from '@perennial/messages/message';
import type { IntakeDeps } from '../../deps.ts';

/** Sends a real page, because nothing less shows that the signature and the template are approved. */
export const checkAliyun = async (
  channel: OpenChannel<'aliyun-sms' | 'aliyun-voice'>,
  { store, now, webhookAllow: allow = [] }: IntakeDeps,
  scope: Scope,
): Promise<void> => {
  const to =
    channel.settings.testPhone ??
    (await store.registers.get(scope, 'people', scope.actor.id))?.contacts.phone;
  if (!to) throw new Error(english('sender.noTestPhone'));
  const api = aliyunApi(guardedFetch({ allow }), now);
  const message = { tenant: scope.tenant, key: randomUUID(), to, about: 'T-0000', page: true } as const;
  await (channel.kind === 'aliyun-sms'
    ? sendSms(store, api, channel, message)
    : placeCall(store, api, channel, message));
};
