/** The amounts that changed when a contract's work and credits were counted by other periods. */
import { z } from 'zod';

export const recalculationLine = z.object({
  kind: z.enum(['overage', 'credit']),
  subject: z.string().describe('The number of the ticket or run, or the id of the credit'),
  oldPeriod: z.string(),
  period: z.string(),
  before: z.int().describe('Minor units'),
  after: z.int(),
  needsSignature: z.boolean().describe('`before` applies until the customer’s owner has signed'),
});
export type RecalculationLine = z.infer<typeof recalculationLine>;

export type Recalculation = {
  /** Such as `acme-service.1`. */
  id: string;
  contract: string;
  at: number;
  currency: string;
  lines: RecalculationLine[];
  signedAt?: number;
};

/** Negative if the customer gains. */
export const costOf = (lines: readonly Pick<RecalculationLine, 'kind' | 'before' | 'after'>[]): number =>
  lines.reduce(
    (sum, { kind, before, after }) => sum + (kind === 'overage' ? after - before : before - after),
    0,
  );
