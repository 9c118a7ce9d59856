import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const sealedReportSchema = model('SealedReport', {
  contract: z.string(),
  review: z.object({ state: z.enum(['returned', 'open', 'asked', 'sent']), approval: z.string() }).optional(),
  hash: z.string(),
  sealedAt: instant,
  period: z.string(),
});

export const recipientsSchema = model('ReportRecipients', {
  recipients: z.array(z.object({ name: z.string().optional(), email: z.string() })),
  isHeld: z.boolean().describe('Whether mail to the customer is still held after an import'),
});
