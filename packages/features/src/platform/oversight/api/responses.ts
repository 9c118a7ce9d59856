import { verdicts } from '@perennial/domain/platform/oversight/rules';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const ticketReviewSchema = model('TicketReview', {
  at: instant,
  ticket: z.string(),
  verdict: z.enum(verdicts),
  by: z.string(),
});
