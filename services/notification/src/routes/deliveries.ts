import { registerId } from '@perennial/domain/customers/register/schema';
import { DomainError, notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { audiences, noticeChannels } from '@perennial/domain/platform/notice/rules';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { maskLinks } from '@perennial/domain/text/mask-links';
import { localizeFindings } from '@perennial/messages/findings';
import { msg } from '@perennial/messages/message';
import { locales } from '@perennial/messages/translate';
import type { App } from '@perennial/service-kit/app';
import { localeOf, surfaceOf } from '@perennial/service-kit/language';
import { codeFields, instant, model, page, present } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Delivery } from '@perennial/store/platform/notification/port';
import type { DeliveryRepository } from '@perennial/store/platform/notification/repository';
import { z } from 'zod';

const deliveryState = z.enum(['queued', 'sent', 'parked', 'held']);

const query = z.strictObject({
  state: deliveryState.optional(),
  ticket: z.string().max(40).optional(),
  webhook: registerId.optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(500).optional(),
});

const replayBody = z.strictObject({ reason: reasonText });

const time = z.iso.datetime({ offset: true }).transform((text) => Date.parse(text));
const bulkReplayBody = replayBody
  .extend({
    ...query.pick({ ticket: true, webhook: true }).shape,
    channel: z.enum(noticeChannels).optional(),
    since: time.optional(),
    until: time.optional(),
  })
  .refine(({ since, until }) => since === undefined || until === undefined || since < until, {
    path: ['until'],
    ...rule('input.afterFrom', { from: 'since' }),
  });

const deliverySchema = model('Delivery', {
  id: z.string(),
  state: deliveryState,
  customer: z.string(),
  ticket: z.string(),
  seq: z.number(),
  event: z.string(),
  audience: z.enum([...audiences, 'person']),
  channel: z.enum(noticeChannels),
  recipient: z.string(),
  address: z.string(),
  tried: z
    .array(
      z.object({ channel: z.enum(noticeChannels), error: z.string(), ...codeFields('error'), at: instant }),
    )
    .optional(),
  locale: z.enum(locales),
  payload: z.object({
    path: z.string().optional().describe('The console page that the message links to'),
    readOnly: z.literal(true).optional().describe('The recipient may not answer on the ticket by mail'),
    subject: z.string(),
    text: z.string(),
    html: z.string().optional(),
    json: z.unknown().optional(),
  }),
  attempts: z.number(),
  lastError: z.string().optional(),
  ...codeFields('lastError'),
  createdAt: instant,
  sentAt: instant.optional(),
  failingSince: instant.optional(),
  nextAttemptAt: instant.optional(),
});

/** Leaves out `letter` and masks personal links, with which a reader could act as the recipient. */
const view = (
  c: Parameters<typeof localeOf>[0],
  { nextAttemptAt, payload, ...delivery }: Delivery,
): z.input<typeof deliverySchema> =>
  present(deliverySchema, {
    ...localizeFindings(delivery, localeOf(c), surfaceOf(c)),
    payload: { ...payload, text: maskLinks(payload.text), html: payload.html && maskLinks(payload.html) },
    ...(delivery.state === 'queued' && { nextAttemptAt }),
    state: deliveryState.parse(delivery.state),
  });

const tag = 'Deliveries';

export const deliveryRoutes = (app: App, deliveries: DeliveryRepository): void => {
  for (const [path, summary, only] of [
    ['/v1/deliveries', 'List deliveries, newest first', {}],
    ['/v1/dead-letters', 'List dead-lettered (parked) deliveries', { state: 'parked' }],
  ] as const)
    route(app, {
      method: 'get',
      path,
      permission: 'delivery.read',
      summary,
      tag,
      query,
      response: page(deliverySchema),
      handle: async (c, { readQuery, respond }) => {
        const { items, nextCursor } = await deliveries.list(c.var.scope, { ...readQuery(), ...only });
        return respond({ items: items.map((one) => view(c, one)), nextCursor });
      },
    });
  route(app, {
    method: 'post',
    path: '/v1/deliveries/replay',
    permission: 'delivery.replay',
    summary: 'Replay all dead-lettered deliveries that match a filter',
    tag,
    body: bulkReplayBody,
    response: z.object({ replayed: z.number() }),
    statuses: { 202: 'Queued' },
    handle: async (c, { readBody, respond }) => {
      const { reason, ...filter } = await readBody();
      return respond({ replayed: await deliveries.replayAll(c.var.scope, filter, reason) }, 202);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/deliveries/:id/replay',
    permission: 'delivery.replay',
    summary: 'Replay a dead-lettered delivery',
    description: 'The id contains slashes, so percent-encode it.',
    tag,
    body: replayBody,
    response: deliverySchema,
    statuses: { 202: 'Queued' },
    handle: async (c, { readBody, respond }) => {
      const id = c.req.param('id');
      const { reason } = await readBody();
      const queued = await deliveries.replay(c.var.scope, id, reason);
      if (queued) return respond(view(c, queued), 202);
      const known = (await deliveries.list(c.var.scope, { limit: 200, ...ticketIn(id) })).items.some(
        (d) => d.id === id,
      );
      throw known
        ? new DomainError('delivery.notParked', msg('delivery.notParked'))
        : notFound(msg('delivery.notFound', { id }));
    },
  });
};

/** `ticket/{tenant}/{no}/{seq}/{recipient}/{channel}` */
const ticketIn = (id: string): { ticket?: string } => {
  const no = id.split('/')[2];
  return no === undefined ? {} : { ticket: no };
};
