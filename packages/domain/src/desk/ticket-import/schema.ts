/** A ticket in the exchange format of `perennial import tickets` and `perennial export tickets`. */

import { z } from 'zod';
import { registerId } from '../../customers/register/id.ts';
import { rule } from '../../input/rule.ts';
import { fieldKey } from '../request-type/schema.ts';
import { placeFields } from '../ticket/context/rules.ts';
import { maxAttachments } from '../ticket/message/rules.ts';
import { impacts, levels, ticketChannels, ticketStates, ticketTypes, urgencies } from '../ticket/rules.ts';
import { maxTags, tag } from '../ticket/schema.ts';

export const maxTextLength = 100_000;
export const maxMessages = 2_000;
export const maxBatchTickets = 500;
/** Of one ticket as JSON, without the bytes of its attachments. */
export const maxTicketBytes = 4_000_000;

const line = (max: number) => z.string().trim().min(1).max(max);
const text = z.string().trim().max(maxTextLength).default('');
const time = z.iso
  .datetime({ offset: true, local: true, ...rule('input.timestamp') })
  .describe('ISO 8601. Without an offset, it is in the time zone of the ticket’s site.');
const reference = (what: string) => line(200).optional().describe(`The ID or name of the ${what}`);

const attachments = z
  .array(
    z.strictObject({
      name: line(200),
      sha256: z.string().regex(/^[0-9a-f]{64}$/, rule('attachment.hashFormat')),
    }),
  )
  .max(maxAttachments)
  .default([]);

export const exchangeMessage = z.strictObject({
  at: time.optional().describe('Default: the time of the message before it'),
  author: line(254).optional().describe('A person’s ID, email address or name'),
  from: z.enum(['customer', 'staff']).optional(),
  fromHint: z
    .enum(['customer', 'staff'])
    .optional()
    .describe('Applies if `from` is absent and the author is not a known person'),
  visibility: z.string().max(100).optional().describe('Anything but `public` means internal'),
  text,
  attachments,
});

export const exchangeTicket = z
  .strictObject({
    source: line(100)
      .default('import')
      .describe('The system it comes from. A source and an ID are imported once.'),
    id: line(100).describe('Its number in that system'),
    aliases: z.array(line(100)).max(10).default([]).describe('Other numbers that it had'),
    title: line(2_000),
    description: text,
    state: z
      .enum(['open', ...ticketStates])
      .describe('Resolved, closed and cancelled tickets become history'),
    type: z.enum(ticketTypes).default('incident'),
    level: z.enum(levels).optional(),
    impact: z.enum(impacts).optional(),
    urgency: z.enum(urgencies).optional(),
    channel: z.enum(ticketChannels).default('api'),
    customer: reference('customer'),
    site: reference('site'),
    module: reference('module'),
    moduleHint: reference('module, where an unknown one is only a warning'),
    unknown: z.array(z.enum(placeFields)).max(2).optional().describe('The fields that hold only a default'),
    requester: z
      .strictObject({
        name: line(254).optional(),
        email: z.email().max(254).optional(),
        phone: line(40).optional(),
      })
      .default({}),
    assignee: line(254).optional().describe('A person’s ID, email address or name'),
    tags: z.array(tag).max(maxTags).default([]),
    requestType: line(100).optional().describe('The name of its request type'),
    fields: z
      .array(z.strictObject({ key: fieldKey, label: line(100), text: line(1_000) }))
      .max(100)
      .optional()
      .describe('Values of custom fields'),
    rating: z.int().min(1).max(5).optional(),
    openedAt: time,
    closedAt: time.optional(),
    attachments,
    messages: z.array(exchangeMessage).max(maxMessages).default([]),
  })
  .meta({ id: 'ExchangeTicket' });

export type ExchangeTicket = z.output<typeof exchangeTicket>;
export type ExchangeMessage = z.output<typeof exchangeMessage>;

export const importDefaults = z.strictObject({
  customer: reference('customer of tickets that name none'),
  site: reference('site of tickets that name none'),
  module: reference('module of tickets that name none or an unknown one'),
});
export type ImportDefaults = z.output<typeof importDefaults>;

export const importRequestOf = <Ticket extends z.ZodType>(ticket: Ticket) =>
  z.strictObject({
    tickets: z.array(ticket).max(maxBatchTickets),
    importId: registerId
      .optional()
      .describe('Joins several requests into one import, which can be withdrawn. Default: a new ID'),
    defaults: importDefaults.default({}),
    dryRun: z.boolean().default(false).describe('Checks everything except that attachments were uploaded'),
  });

export const newImportId = (): string => `imp-${crypto.randomUUID().slice(-12)}`;
