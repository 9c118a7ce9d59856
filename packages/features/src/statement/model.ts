/** A statement of account (对账单). Amounts are in minor units, and positive where the customer owes them. */

import { periodName } from '@perennial/domain/attainment/schema';
import { creditStates } from '@perennial/domain/credit/rules';
import { serviceKeys } from '@perennial/domain/entitlement/rules';
import { rule } from '@perennial/domain/input/rule';
import { registerId } from '@perennial/domain/register/id';
import { z } from 'zod';

export const statementSubject = 'statement';

export const lineKinds = ['fee', 'overage', 'credit', 'carried', 'payment', 'adjustment'] as const;

export const statementLine = z.object({
  id: z.string(),
  kind: z.enum(lineKinds),
  date: z.string().describe('In the contract’s time zone'),
  amount: z.int(),
  about: z.string().describe('The period, ticket, run, contract or payment'),
  link: z.string().describe('The console page with its evidence'),
  service: z.enum(serviceKeys).optional(),
  state: z
    .enum([...creditStates, 'nextFee'])
    .optional()
    .describe('Of a credit'),
  reference: z.string().optional().describe('Of a payment'),
});
export type StatementLine = z.infer<typeof statementLine>;

export const statementSchema = z.object({
  contract: z.string(),
  customer: z.string(),
  customerName: z.string(),
  currency: z.string(),
  timeZone: z.string(),
  period: z.object({ name: z.string(), from: z.string(), to: z.string() }),
  through: z.string().describe('The last day that it covers: today, in a running period'),
  opening: z.int(),
  lines: z.array(statementLine),
  totals: z.record(z.enum(lineKinds), z.int()),
  closing: z.int(),
});
export type Statement = z.infer<typeof statementSchema>;

/** A contract and a period, by default its current year; or the number of a submitted statement. */
export const statementKey = z.object({
  contract: registerId.optional(),
  period: periodName.optional(),
  no: z.string().max(40).optional(),
});
export type StatementKey = z.infer<typeof statementKey>;

export const paymentBody = z.strictObject({
  amount: z
    .int()
    .min(-1e13)
    .max(1e13)
    .refine((amount) => amount !== 0, rule('statement.zero'))
    .describe('Minor units. A refund is negative'),
  paidOn: z.iso.date(),
  reference: z.string().trim().min(1).max(100).describe('Such as the bank’s transaction number'),
});

export const confirmationStates = ['draft', 'pending', 'returned', 'confirmed'] as const;

/** `text` is the statement as canonical JSON, and `hash` its SHA-256. */
export type LoadedStatement = {
  statement: Statement;
  text: string;
  hash: string;
  state: (typeof confirmationStates)[number];
  no?: string | undefined;
  approval?: string | undefined;
  signer?: { name: string; at: number } | undefined;
};
