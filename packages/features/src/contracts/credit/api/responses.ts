import { creditCommands, creditStates } from '@perennial/domain/contracts/credit/rules';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { roles } from '@perennial/domain/scope/rules';
import { versionRefSchema } from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { creditClauseSchema } from '../../contract/api/index.ts';

export const creditSchema = model('Credit', {
  id: z.string(),
  state: z.enum(creditStates),
  disputedByCustomer: z.boolean().optional().describe('In any state, until the customer ends the dispute'),
  level: z.enum(levels),
  customer: z.string(),
  contract: versionRefSchema,
  clause: z.string(),
  ticket: z.string().describe('For a missed availability target: `availability.{site}`'),
  site: z.string().optional().describe('Of a missed availability target'),
  period: z.string().optional().describe('Of a missed availability target'),
  clock: z.string(),
  module: z.string(),
  dueAt: instant,
  overrunMs: z.number(),
  month: z.string(),
  amount: z.number(),
  uncapped: z.number(),
  capped: z.enum(['year', 'month']).optional(),
  currency: z.string(),
  alternative: z.object({ kind: z.literal('upgrade-guarantee'), note: z.string() }).optional(),
  guarantee: z.string().optional(),
  next: z.array(z.enum(creditCommands)),
});

export const creditEvidenceSchema = z
  .discriminatedUnion('kind', [
    z.object({
      kind: z.literal('breach'),
      event: z.string(),
      ticket: z.string(),
      clock: z.string(),
      level: z.enum(levels),
      module: z.string(),
      site: z.string().optional(),
      dueAt: instant,
      overrunMs: z.number(),
      lateMs: z.number().optional().describe('The overrun in elapsed time, if the clause counts that'),
      availabilityPct: z.number().optional().describe('As measured, if the contract has bands'),
      notedAt: instant,
      withdrawnAt: instant.optional(),
    }),
    z.object({
      kind: z.literal('clause'),
      contract: z.string(),
      version: z.number(),
      clause: creditClauseSchema,
    }),
    z.object({ kind: z.literal('fee'), annual: z.number(), currency: z.string() }),
    z.object({
      kind: z.literal('cap'),
      per: z.enum(['year', 'month']),
      period: z.string(),
      cap: z.number(),
      usedBefore: z.number(),
    }),
  ])
  .meta({ id: 'CreditEvidence' });

export const creditDetailSchema = model('CreditDetail', {
  ...creditSchema.shape,
  approval: z
    .string()
    .optional()
    .describe('In a 202 response: the approval that the customer’s owner must sign'),
  evidence: z.array(creditEvidenceSchema),
  history: z.array(
    z.object({
      at: instant,
      actor: z.object({
        id: z.string(),
        name: z.string().optional(),
        kind: z.enum(['key', 'person', 'customer', 'system', 'alert']),
        role: z.enum([...roles, 'system']),
        roles: z.array(z.enum(roles)).optional(),
      }),
      from: z.enum(creditStates),
      to: z.enum(creditStates),
      reason: z.string().optional(),
      settlement: z.union([z.literal('next-fee'), z.object({ invoice: z.string() })]).optional(),
    }),
  ),
});
