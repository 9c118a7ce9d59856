import { registerId } from '@perennial/domain/customers/register/id';
import { z } from 'zod';

export const portfolioQuery = z.strictObject({
  state: z
    .enum(['open', 'overdue', 'closed', 'all'])
    .default('open')
    .describe('`overdue`: open, with an overdue obligation'),
  customer: registerId.optional(),
  contract: registerId.optional(),
  owner: registerId.optional().describe('Owns an open or overdue obligation'),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z
    .string()
    .regex(/^\d{1,6}$/)
    .optional(),
});
export type PortfolioQuery = z.output<typeof portfolioQuery>;
