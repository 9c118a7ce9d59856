import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const sealedReportSchema = model('SealedReport', {
  contract: z.string(),
  review: z.object({ state: z.enum(['returned', 'open', 'asked', 'sent']), approval: z.string() }).optional(),
  hash: z.string(),
  sealedAt: instant,
  period: z.string(),
});
