import { z } from 'zod';
import { dayOf } from '../../contracts/calendar/dates.ts';
import { version } from '../../delivery/release/versions.ts';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { productId, registerId } from './id.ts';

const note = z.string().trim().min(1).max(500);

/** What comes when: from `on`, a date by the site's wall clock, the sites should have this version. */
export const versionPlanRow = closed({
  id: registerId,
  customer: registerId,
  /** Absent: every site of the customer that has the product. */
  site: registerId.optional(),
  product: productId,
  version,
  on: z.string(rule('input.date')).refine((date) => dayOf(date) !== undefined, rule('input.date')),
  note: closed({ zh: note, en: note }).optional(),
});
