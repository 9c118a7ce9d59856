import { randomUUID } from 'node:crypto';
import { aliyunApi } from '@perennial/channels/aliyun/api';
import { smsReceipt } from '@perennial/channels/aliyun/receipt';
import { placeCall, sendSms } from '@perennial/channels/aliyun/send';
import { guardedFetch } from '@perennial/channels/guarded-fetch';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import type { IntakeDeps } from '../../../api-deps.ts';
import { Inconclusive, untilConclusive } from '../../channel/actions/check-result.ts';

/** Sends a real page, because nothing less shows that the signature and the template are approved. */
export const checkAliyun = async (
  channel: OpenChannel<'aliyun-sms' | 'aliyun-voice'>,
  deps: IntakeDeps,
  scope: Scope,
): Promise<void> => {
  const { store, now, webhookAllow: allow = [] } = deps;
  const to =
    channel.settings.testPhone ??
    (await store.registers.get(scope, 'people', scope.actor.id))?.contacts.phone;
  if (!to) throw new CodedError(msg('sender.noTestPhone'));
  const api = aliyunApi(guardedFetch({ allow }), now);
  const message = { tenant: scope.tenant, key: randomUUID(), to, about: 'T-0000', page: true } as const;
  if (channel.kind === 'aliyun-voice') {
    await placeCall(store, api, channel, message);
    return;
  }
  const at = now();
  const { BizId: bizId } = await sendSms(store, api, channel, message);
  if (!bizId) throw new Inconclusive(msg('sender.sms.pending', { id: '-' }));
  await untilConclusive(deps, async () => {
    const { state, code } = await smsReceipt(api, channel, { to, bizId, at }).catch((e: unknown) => {
      throw new Inconclusive(
        msg('sender.sms.noReceipt', { reason: e instanceof Error ? e.message : String(e) }),
      );
    });
    if (state === 'pending') throw new Inconclusive(msg('sender.sms.pending', { id: bizId }));
    if (state === 'failed') throw new CodedError(msg('sender.sms.dropped', { id: bizId, code }));
  });
};
