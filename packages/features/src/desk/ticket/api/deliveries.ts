/** Whether a ticket's messages have reached the customer, and what staff do about those that have not. */
import { customerAudiences, noticeChannels } from '@perennial/domain/platform/notice/rules';
import { localizeFindings } from '@perennial/messages/findings';
import { localeOf, surfaceOf } from '@perennial/service-kit/language';
import { codeFields, instant, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { deliveriesOf } from '../../email/actions/trace.ts';
import { offeredCc } from '../../inbound/actions/copies.ts';
import { dismissUndelivered, resendUndelivered } from '../actions/redeliver.ts';
import { findTicket } from './find.ts';
import { ticketSchema } from './responses.ts';
import { requireLive } from './send.ts';
import { viewAfterCommand } from './view-after-command.ts';

const states = {
  queued: 'sending',
  sent: 'sent',
  held: 'held',
  parked: 'failed',
  unreachable: 'failed',
} as const;

const deliveriesSchema = model('TicketDeliveries', {
  items: z.array(
    z.object({
      seq: z.number().describe('Of the event that it reports'),
      channel: z.enum(noticeChannels),
      address: z.string(),
      state: z.enum(['sending', 'sent', 'held', 'failed']).describe('`sent`: the next server has taken it'),
      lastError: z.string().optional(),
      ...codeFields('lastError'),
      isOpen: z.boolean().describe('It failed, and has been neither sent again nor dismissed'),
      createdAt: instant,
    }),
  ),
  offeredCc: z
    .array(z.string())
    .describe('Addresses that an unverified mail copied, and that get no messages'),
});

const failed = z.strictObject({ address: z.string().min(1).max(254).describe('Where the messages failed') });
const to = z
  .string()
  .normalize('NFKC')
  .trim()
  .toLowerCase()
  .max(254)
  .pipe(z.email())
  .optional()
  .describe('Replaces that address on the ticket');

export const deliveryRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/deliveries',
    permission: 'delivery.read',
    summary: 'List a ticket’s messages to the customer, oldest first, with whether each arrived',
    tag: 'Tickets',
    response: deliveriesSchema,
    handle: async (c, { respond }) => {
      const { record } = await findTicket(store, c.var.scope, c.req.param('no'));
      const all = await deliveriesOf(store, record.tenant, record.no);
      const items = all
        .filter(({ id, audience }) => id.startsWith('ticket/') && customerAudiences.has(audience))
        .map(
          ({ id, seq, channel, address, state, createdAt, lastError, lastErrorCode, lastErrorParams }) => ({
            seq,
            channel,
            address,
            state: states[state],
            ...(state !== 'sent' && { lastError, lastErrorCode, lastErrorParams }),
            isOpen: record.undelivered?.deliveries.includes(id) ?? false,
            createdAt,
          }),
        );
      return respond({
        items: localizeFindings(items.toReversed(), localeOf(c), surfaceOf(c)),
        offeredCc: await offeredCc(store, record),
      });
    },
  });
  const shared = {
    method: 'post',
    permission: 'command:updates',
    tag: 'Ticket commands',
    response: ticketSchema,
  } as const;
  route(app, {
    ...shared,
    path: '/v1/tickets/:no/deliveries/resend',
    summary: 'Send the messages again that an address did not get',
    body: failed.extend({ to }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { record, archived } = await findTicket(store, scope, c.req.param('no'));
      requireLive(archived);
      return respond(
        await viewAfterCommand(deps, scope, await resendUndelivered(deps, scope, record, await readBody())),
      );
    },
  });
  route(app, {
    ...shared,
    path: '/v1/tickets/:no/deliveries/dismiss',
    summary: 'Record that the messages that an address did not get were passed on in another way',
    body: failed,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { record, archived } = await findTicket(store, scope, c.req.param('no'));
      requireLive(archived);
      const { address } = await readBody();
      return respond(
        await viewAfterCommand(deps, scope, await dismissUndelivered(deps, scope, record, address)),
      );
    },
  });
};
