import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { evidenceBases, obligationKinds } from '@perennial/domain/contracts/obligation/rules';
import { instant, model, page } from '@perennial/service-kit/response';
import { z } from 'zod';
import { obligationStates } from '../rules.ts';

const kind = z.enum(obligationKinds);
const range = { from: z.string(), to: z.string() };
const month = z.number().describe('An index into `months`');
const counts = { done: z.number(), open: z.number(), overdue: z.number(), missed: z.number() };

const evidence = model('YearEvidence', {
  id: z.string(),
  kind: kind.optional().describe('The kind of obligation that it can complete'),
  basis: z.enum(evidenceBases),
  at: instant,
  site: z.string().optional(),
  title: z.object({ zh: z.string(), en: z.string() }),
  link: z.string().describe('A path in the console'),
  demo: z.boolean().optional().describe('Generated demo history'),
});

const obligation = model('Obligation', {
  id: z.string(),
  kind,
  site: z.string().optional(),
  ...range,
  dueOn: z.string(),
  month,
  owner: z.string().optional().describe('Absent: the team leads'),
  observed: z.boolean().optional().describe('A Schedule or job starts and escalates this work'),
  state: z.enum(obligationStates),
  late: z.boolean().optional(),
  escalatedAt: instant.optional(),
  evidence: evidence.optional(),
});

const head = model('ContractYearSummary', {
  id: z.string(),
  contract: z.string(),
  customer: z.string(),
  version: z.number().describe('Of the contract'),
  ...range,
  timeZone: z.string(),
  summary: z.object({
    ...counts,
    late: z.number(),
    untracked: z.number(),
    cancelled: z.number(),
    next: z.object({ kind, dueOn: z.string(), owner: z.string().optional() }).optional(),
  }),
  demoUntil: instant.optional(),
  closedAt: instant.optional(),
});

export const portfolioSchema = page(head).extend({ totals: z.object({ years: z.number(), ...counts }) });

export const yearSchema = model('ContractYear', {
  ...head.shape,
  title: z.string().optional(),
  titleZh: z.string().optional(),
  months: z.array(z.object(range)),
  owners: z.array(z.object({ id: z.string(), name: z.string() })),
  services: z.array(
    model('ServiceDelivery', {
      service: z.enum(serviceKeys),
      included: z.boolean().optional().describe('Absent if the contract has no `services` section'),
      unit: z.enum(['unlimited', 'count', 'days', 'hours']).optional(),
      promised: z.number().optional().describe('In `unit`. Absent: unlimited'),
      used: z.number().describe('Includes `billed`'),
      billed: z.number(),
      entered: z
        .number()
        .optional()
        .describe('The part of `used` that the vendor entered in the opening position'),
      obligations: z.array(obligation),
      evidence: z.array(z.object({ ...evidence.shape, month })),
    }),
  ),
});
