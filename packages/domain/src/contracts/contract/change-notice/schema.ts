import { z } from 'zod';
import type { NoticeKind } from '../../change-notice/rules.ts';
import { target } from '../duration/schema.ts';
import { hours } from '../hours/schema.ts';

const lead = target.optional();

/**
 * How long ahead changes are told 变更预告, as written: `{ feature: { workingDays: 10 }, emergency: 24h }`. A duration counts
 * nights and weekends, too. What is not there is as usual.
 */
export const changeNoticeFile = z.strictObject({
  ...({ feature: lead, regulation: lead, security: lead, emergency: lead, change: lead } satisfies Record<
    NoticeKind,
    typeof lead
  >),
  hours: hours.optional(),
  acknowledgeWithin: lead,
});
export type ChangeNoticeFile = z.infer<typeof changeNoticeFile>;
