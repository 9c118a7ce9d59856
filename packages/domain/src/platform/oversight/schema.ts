/** What HTTP accepts about oversight. */
import { z } from 'zod';
import { periodName } from '../../contracts/attainment/schema.ts';
import { registerId } from '../../customers/register/id.ts';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { verdicts } from './rules.ts';

export const reviewBody = closed({
  contract: registerId,
  period: periodName,
  ticket: z.string().regex(/^T-\d{1,12}$/, rule('ticket.numberFormat')),
  verdict: z.enum(verdicts),
  note: z.string(rule('oversight.noteRequired')).trim().min(1).max(1_000),
});
export type ReviewBody = z.output<typeof reviewBody>;
