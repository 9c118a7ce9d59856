import { release } from '@perennial/channels/email/release';
import { maxMailBytes } from '@perennial/domain/desk/channel/kinds/email';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { mailChannels } from '../../platform/personal-link/mailboxes.ts';
import { receiveInbound } from '../inbound/actions/receive.ts';
import { draftOfMail } from './actions/draft.ts';

export const inboundEmailPath = '/v1/inbound/email';

const resultSchema = model('InboundEmailResult', {
  outcome: z
    .enum(['opened', 'appended', 'triage', 'ignored', 'bounce'])
    .describe(
      '`ignored` means that no ticket changed: the mail was an absence reply, our own, only thanks, or a status request that was answered',
    ),
  ticket: z.string().optional(),
});

const megabytes = maxMailBytes / 1024 / 1024;

/** Read after authentication, and into one buffer. Memory is used only as far as it is written. */
const readRaw = async ({ body, headers }: Request): Promise<Uint8Array> => {
  const tooLarge = () => new DomainError('request.tooLarge', msg('email.tooLarge', { megabytes }));
  const stated = Number(headers.get('Content-Length') ?? maxMailBytes);
  if (!(stated <= maxMailBytes)) throw tooLarge();
  const raw = Buffer.allocUnsafe(stated);
  let length = 0;
  for await (const chunk of body ?? []) {
    if (length + chunk.length > stated) throw tooLarge();
    raw.set(chunk, length);
    length += chunk.length;
  }
  if (length === 0) throw invalid([{ path: '', code: 'empty', ...msg('email.empty') }]);
  return raw.subarray(0, length);
};

export const routes: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: inboundEmailPath,
    permission: 'inbound.email',
    summary: 'Submit a received mail',
    description: `For mail gateways, with the API key of an agent or of a channel. At most ${megabytes} MB. A repeat of a mail returns its first result.`,
    tag: 'Channels',
    body: z.string().meta({ format: 'binary' }),
    bodyType: 'message/rfc822',
    statuses: { 200: 'The mail is stored', 413: 'The mail is too large' },
    response: resultSchema,
    handle: async (c, { respond }) => {
      const { tenant, channelKey } = c.var.scope;
      const type = c.req.header('Content-Type') ?? 'message/rfc822';
      if (!/^message\/(rfc822|global)\b/i.test(type))
        throw new DomainError('request.unsupportedMedia', msg('email.notRfc822', { type }));
      const channels = await mailChannels(deps.store, tenant);
      const channel = channels.find(({ id, kind }) => id === channelKey && kind === 'email-gateway');
      if (channelKey !== undefined && !channel)
        throw new DomainError('auth.forbidden', msg('email.noGateway', { id: channelKey }));
      const own = channels.map(({ settings }) => settings.address);
      const raw = await readRaw(c.req.raw);
      const draft = await draftOfMail(deps, { tenant, channel, own, raw, receivedAt: c.var.receivedAt });
      release(raw);
      const { outcome = 'triage', ticket } = await receiveInbound(deps, tenant, draft);
      if (channel) await deps.store.channels.report(channel);
      return respond({
        outcome: outcome === 'answered' ? 'ignored' : outcome,
        // In triage it is only a guess, and the sender may have no right to it.
        ...(ticket && outcome !== 'triage' && { ticket }),
      });
    },
  });
};
