/** The callback URL of a WeCom app or customer service account. It stores the event and makes no call to WeCom. */

import {
  type CallbackKeys,
  CallbackRefused,
  maxSkewMs,
  openCallback,
} from '@perennial/channels/wecom/crypto';
import { readXml, replyXml, type XmlFields } from '@perennial/channels/wecom/xml';
import type { OpenChannel } from '@perennial/domain/desk/channel/schema';
import { DomainError, notFound } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import { readerLocale } from '@perennial/messages/translate';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import { handleClick } from './click.ts';
import { memberOf } from './member.ts';

type Receiver = OpenChannel<'wecom-app' | 'wecom-kf'>;

const path = '/hooks/wecom/:tenant/:channel';
const permission = { public: 'WeCom signs and encrypts each callback with the channel’s own keys' };
const tag = 'Channels';

const keysOf = ({ settings, credentials }: Receiver): CallbackKeys => ({
  ...credentials,
  corpId: settings.corpId,
});

const refusal = (reason: CallbackRefused['reason']) =>
  new DomainError('auth.invalid', msg(`wecom.refused.${reason}`));

const receive = async (
  { store, now, logger }: IntakeDeps,
  c: Context<AppEnv, typeof path>,
  encrypted: string,
) => {
  const { tenant, channel: id } = c.req.param();
  const channel = await store.channels.open({ tenant, id });
  if (!channel?.enabled || (channel.kind !== 'wecom-app' && channel.kind !== 'wecom-kf'))
    throw notFound(msg('wecom.noChannel', { id }));
  const { msg_signature: signature = '', timestamp = '', nonce = '' } = c.req.query();
  try {
    return {
      channel,
      signature,
      text: openCallback(keysOf(channel), { signature, timestamp, nonce, encrypted }, now()),
    };
  } catch (e) {
    if (!(e instanceof CallbackRefused)) throw e;
    // Only logged: anybody can send this, so it must not change the channel's health.
    logger.warn({ tenant, channel: id, reason: e.reason }, 'failed to verify a WeCom callback');
    throw refusal(e.reason);
  }
};

/** Returns the direct reply, if there is one. Safe to repeat. */
const handle = async (
  deps: IntakeDeps,
  scope: Scope,
  channel: Receiver,
  fields: ReadonlyMap<string, string>,
): Promise<XmlFields | undefined> => {
  const { store, now } = deps;
  const { tenant } = scope;
  const { Event, MsgType, MsgId, AgentID, FromUserName: user, ...rest } = Object.fromEntries(fields);
  if (Event === 'kf_msg_or_event') {
    // An app that manages customer service accounts gets their callbacks at its own URL.
    for (const account of await store.channels.enabled('wecom-kf', tenant))
      if (account.settings.corpId === channel.settings.corpId && account.settings.openKfId === rest.OpenKfId)
        await store.wecomCallbacks.requestSync(account, rest.Token);
    return undefined;
  }
  if (channel.kind !== 'wecom-app' || !user) return undefined;
  if (AgentID !== undefined && AgentID !== String(channel.settings.agentId)) throw refusal('receiver');
  if (Event === 'template_card_event') {
    const ReplaceName = await handleClick(deps, scope, user, rest.EventKey ?? '');
    return ReplaceName === undefined ? undefined : { MsgType: 'update_button', Button: { ReplaceName } };
  }
  if (MsgType === 'event' || !MsgId) return undefined;
  const person = (await memberOf(deps, scope, user))?.person;
  if (MsgType !== 'text')
    return { MsgType: 'text', Content: mailMessages(readerLocale(person))('wecom.textOnly') };
  await store.inbound.accept(tenant, [
    {
      channel: 'wecom',
      source: channel.id,
      externalId: MsgId,
      receivedAt: now(),
      from: { address: user, verified: true, ...(person && { name: person.name }) },
      text: rest.Content ?? '',
      attachments: [],
      replyTo: { channel: 'wecom', address: user },
    },
  ]);
  return undefined;
};

export const wecomCallbackRoutes: Routes = (app, deps) => {
  const { store, now } = deps;
  route(app, {
    method: 'get',
    path,
    permission,
    tag,
    summary: 'Answer WeCom’s check of the callback URL',
    response: 'text/plain',
    // Base64 has no spaces: one is a `+` that the sender did not encode.
    handle: async (c) =>
      c.text((await receive(deps, c, (c.req.query('echostr') ?? '').replaceAll(' ', '+'))).text),
  });
  route(app, {
    method: 'post',
    path,
    permission,
    tag,
    summary: 'Receive a WeCom callback',
    description: 'A repeated callback gets an empty 200 and has no effect.',
    response: 'text/plain',
    handle: async (c) => {
      const { channel, signature, text } = await receive(
        deps,
        c,
        readXml(await c.req.text()).get('Encrypt') ?? '',
      );
      if (await store.wecomCallbacks.isHandled(signature)) return c.text('');
      const fields = readXml(text);
      const scope: Scope = { tenant: channel.tenant, actor: systemActor, requestId: c.var.requestId };
      const reply = await handle(deps, scope, channel, fields);
      // Afterwards, so that WeCom's retry of a callback that failed is not taken for a replay.
      await store.wecomCallbacks.handled(signature, now() + 2 * maxSkewMs);
      return c.text(reply ? replyXml(keysOf(channel), fields.get('FromUserName') ?? '', reply, now()) : '');
    },
  });
};
