import {
  automaticKinds,
  inboundChannels,
  inboundOutcomes,
  triageReasons,
} from '@perennial/domain/desk/inbound/rules';
import { codeFields, instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

const file = z.object({ sha256: z.string(), name: z.string(), type: z.string(), bytes: z.number() });

export const senderSchema = model('Sender', {
  customer: z.string(),
  name: z.string(),
  person: z.string().optional(),
  site: z.string().optional(),
  email: z.string().optional(),
  phone: z.string().optional(),
});

export const inboundSchema = model('InboundMessage', {
  id: z.string(),
  channel: z.enum(inboundChannels),
  source: z.string().optional().describe('The id of the channel that received it'),
  receivedAt: instant,
  from: z.object({ address: z.string(), name: z.string().optional(), verified: z.boolean() }),
  sender: senderSchema.optional(),
  subject: z.string().optional(),
  text: z.string().describe('In a list, its first 200 characters'),
  quoted: z.string().optional().describe('Quoted text that was folded away. Not in a list'),
  attachments: z.array(file),
  original: file.optional(),
  cc: z.array(z.string()).optional(),
  automatic: z.enum(automaticKinds).optional(),
  forwardedBy: z.object({ name: z.string(), remark: z.string() }).optional(),
  bounce: z.object({ recipient: z.string().optional(), reason: z.string(), final: z.boolean() }).optional(),
  emergency: z.boolean().optional(),
  unsure: z.boolean().optional().describe('The text may report an outage'),
  pagedAt: instant.optional(),
  outcome: z.enum(inboundOutcomes).optional().describe('Absent until it is processed'),
  ticket: z.string().optional().describe('In the triage inbox, the ticket that it may be about'),
  triage: z
    .object({
      reason: z.enum(triageReasons),
      detail: z.string().optional(),
      ...codeFields('detail'),
      dueAt: instant,
      handled: z.object({ by: z.string(), at: instant, note: z.string().optional() }).optional(),
    })
    .optional(),
});

export const inboundSummarySchema = model('InboundSummary', {
  waiting: z.number(),
  overdue: z.number(),
  hasPhone: z.boolean().describe('Whether a phone system is connected'),
});

export const senderLinkSchema = model('SenderLink', {
  id: z.string(),
  channel: z.enum(inboundChannels),
  address: z.string(),
  sender: senderSchema,
  createdAt: instant,
});
