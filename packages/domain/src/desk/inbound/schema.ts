import { z } from 'zod';
import { registerId } from '../../customers/register/id.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { reasonText } from '../../platform/reason/schema.ts';
import { impacts, urgencies } from '../ticket/rules.ts';
import { ticketNumber } from '../ticket/schema.ts';
import { inboundChannels, inboundOutcomes } from './rules.ts';

export const inboundQuery = z.strictObject({
  outcome: z.enum(inboundOutcomes).optional().describe('`triage` lists the triage inbox, oldest first'),
  channel: z.enum(inboundChannels).optional(),
  ticket: ticketNumber.optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(500).optional(),
});

export const adoptBody = z
  .strictObject({
    customer: registerId.optional().describe('Opens a ticket for this customer'),
    ticket: ticketNumber.optional().describe('Adds the message to this ticket instead'),
    person: registerId.optional().describe('The customer’s user who sent it'),
    name: text(100).optional().describe('Otherwise the sender’s name. Default: as the message gives it'),
    email: z
      .email()
      .max(254)
      .optional()
      .describe('Where answers go. Default: the address of a mail’s sender'),
    title: text(200).optional(),
    text: text(20_000).optional().describe('Replaces the text, such as with the notes of a call'),
    site: registerId.optional(),
    module: registerId.optional(),
    impact: z.enum(impacts).optional(),
    urgency: z.enum(urgencies).optional(),
    remember: z.boolean().default(false).describe('Links the sender’s address to the customer'),
    rememberDomain: z
      .boolean()
      .default(false)
      .describe('Adds the domain of the sender’s address to the customer’s `mailDomains`'),
  })
  .refine(({ customer, ticket }) => (customer === undefined) !== (ticket === undefined), {
    path: ['customer'],
    ...rule('inbound.targetRequired'),
  });
export type AdoptBody = z.infer<typeof adoptBody>;

export const dismissBody = z.strictObject({
  reason: reasonText,
  sameSender: z
    .boolean()
    .default(false)
    .describe('Also dismisses up to 1,000 other waiting messages of the sender'),
});
