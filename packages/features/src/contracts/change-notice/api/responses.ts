import { noticeKinds } from '@perennial/domain/contracts/change-notice/rules';
import { localizedTextSchema } from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const changeNoticeSchema = model('ChangeNotice', {
  no: z.string(),
  title: localizedTextSchema,
  kind: z.enum(noticeKinds),
  customer: z.string(),
  escalatedAt: instant.optional(),
  calledOffAt: instant.optional(),
  acknowledged: z.object({ at: instant, by: z.string(), note: z.string().optional() }).optional(),
  told: z.object({ at: instant, letters: z.number() }).optional(),
  sentAt: instant,
  earliestStart: instant,
  acknowledgeBy: instant,
  subject: z.object({ id: z.string(), type: z.enum(['change', 'upgrade']) }),
  content: z.string(),
  impact: z.string(),
  downtimeMs: z.number().optional(),
  version: z.string().optional().describe('The version that an upgrade installs'),
  slots: z
    .array(z.object({ siteName: z.string(), startsAt: instant }))
    .optional()
    .describe('The sites that are postponed, with their new starts'),
  sites: z.array(z.string()),
  rev: z.number(),
});
