import { improvementStates } from '@perennial/domain/improvement/rules';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const improvementSchema = model('Improvement', {
  no: z.string(),
  state: z.enum(improvementStates),
  customer: z.string(),
  contract: z.string(),
  overdue: z.boolean(),
  closedAt: instant.optional(),
  openedAt: instant,
  what: z.string(),
  because: z.string().optional(),
  owner: z.string(),
  dueOn: z.string(),
  openedBy: z.string(),
  outcome: z.string().optional(),
  rev: z.number(),
});
