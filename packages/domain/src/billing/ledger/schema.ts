/** A customer's ledger. Amounts are in minor units, and positive where the customer owes them. */
import { z } from 'zod';
import { serviceKeys } from '../../contracts/entitlement/rules.ts';
import { entryKinds } from './rules.ts';

/** It holds no free text, so it can be logged in clear and never needs an erasure. */
export const postingSchema = z.object({
  contract: z.string(),
  currency: z.string(),
  id: z.string().describe('Of the fee, credit or payment. Its corrections have the same id'),
  kind: z.enum(entryKinds),
  date: z.string().describe('In the contract’s time zone'),
  amount: z.int(),
  dueOn: z.string().optional(),
  about: z.string().describe('The period, ticket, run, contract or payment'),
  link: z.string().describe('The console page with its evidence'),
  service: z.enum(serviceKeys).optional(),
  isAmendment: z.boolean().optional().describe('The difference that an amendment makes to an instalment'),
});
export type Posting = z.infer<typeof postingSchema>;

export const entrySchema = postingSchema.extend({
  seq: z.int().describe('From 1 for each customer, without gaps'),
  knownAt: z.number(),
  corrects: z.int().optional().describe('The first entry with this id'),
  origin: z
    .enum(['earlier-release', 'upgrade'])
    .optional()
    .describe('Taken over from a release without a ledger, or a correction of what that release showed'),
});
export type LedgerEntry = z.infer<typeof entrySchema>;
