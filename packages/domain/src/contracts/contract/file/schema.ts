import { defaultTimeZone } from '@perennial/messages/format/zone';
import { z } from 'zod';
import { registerId } from '../../../customers/register/schema.ts';
import { faultClasses, impacts, levels, ticketTypes, urgencies } from '../../../desk/ticket/rules.ts';
import { rule } from '../../../input/rule.ts';
import { policyIds } from '../../../platform/approval/rules.ts';
import { audiences, contractChannels, eventKinds } from '../../../platform/notice/rules.ts';
import { timeZone } from '../../calendar/time-zone.ts';
import { periods } from '../../entitlement/rules.ts';
import { obligationsFile } from '../../obligation/clause.ts';
import { changeNoticeFile } from '../change-notice/schema.ts';
import { counterpartFile } from '../counterpart/schema.ts';
import { creditsFile, percent } from '../credit/schema.ts';
import { isCurrency } from '../currency.ts';
import { duration, positiveMs } from '../duration/schema.ts';
import { feeAdjustmentFile } from '../fee-adjustment/schema.ts';
import { levelFile } from '../level/schema.ts';
import { otherClauseFile } from '../other-clause/schema.ts';
import { paymentScheduleFile, taxFile } from '../payment/schema.ts';
import { phaseFile } from '../phase/schema.ts';
import { instalmentPeriods, serviceTerms } from '../rules.ts';
import { servicesFile } from '../service/schema.ts';

const title = z.string().trim().min(1).max(200);

const money = z.strictObject({
  currency: z.string().refine(isCurrency, {
    params: { code: 'currency' },
    ...rule('contract.currency'),
  }),
  /** Minor units: 1,200,000.00 yuan are 120000000. */
  amount: z.int().nonnegative(),
});

/**
 * A contract between the vendor and one customer, as people write it (JSON or YAML). Durations are text (`4h`, `90m`,
 * `30s`) or, with the ending `Ms`, milliseconds: exactly one of each pair. `checkContract` holds the rules across fields.
 */
export const contractFile = z.strictObject({
  id: registerId,
  customer: registerId,
  sites: z.array(registerId).min(1).max(500).optional(),
  title: title.optional(),
  titleZh: title.optional(),
  from: z.iso.date(),
  to: z.iso.date(),
  timeZone: timeZone.default(defaultTimeZone),
  periods: z.enum(['contract', 'calendar']).optional(),
  annualFee: money.optional(),
  instalments: z.enum(instalmentPeriods).optional(),
  paymentSchedule: paymentScheduleFile.optional(),
  tax: taxFile.optional(),
  paymentDays: z.int().min(0).max(365).optional(),
  unentered: z
    .array(z.enum(serviceTerms))
    .optional()
    .describe('The terms that nobody has entered, and that are not agreed'),
  matrix: z.record(z.enum(impacts), z.record(z.enum(urgencies), z.enum(levels))),
  /** What holds wherever no phase does. */
  levels: z
    .strictObject({ P1: levelFile, P2: levelFile, P3: levelFile, P4: levelFile.exactOptional() })
    // The generated schema would call P4 required.
    .meta({ required: [], description: 'P1, P2 and P3, and optionally P4' }),
  phases: z.array(phaseFile).max(50).optional(),
  approval: z
    .strictObject({
      classes: z.array(z.enum(faultClasses)),
      types: z.array(z.enum(ticketTypes)),
      /** Who signs. Default: nobody, the lead approves by command. */
      policy: z.enum(policyIds).optional(),
    })
    .default({ classes: [], types: [] }),
  signaturesOnly: z
    .boolean()
    .optional()
    .describe('Commercial agreements need a signature, not a mailed code'),
  autoCloseAfter: duration.optional(),
  autoCloseAfterMs: positiveMs.optional(),
  reopenWithin: duration.optional(),
  reopenWithinMs: positiveMs.optional(),
  notices: z
    .partialRecord(z.enum(eventKinds), z.partialRecord(z.enum(audiences), z.enum(contractChannels)))
    .optional(),
  services: servicesFile.optional(),
  availability: z
    .strictObject({
      target: percent,
      per: z.enum(periods).default('month'),
      weeklyWindows: z.boolean().optional(),
    })
    .optional(),
  credits: creditsFile.optional(),
  feeAdjustment: feeAdjustmentFile.optional(),
  counterparts: z.array(counterpartFile).max(200).optional(),
  changeNotice: changeNoticeFile.optional(),
  recovery: z.strictObject({ rpo: duration, rto: duration }).optional(),
  obligations: obligationsFile.optional(),
  otherClauses: z.array(otherClauseFile).max(50).optional(),
});
export type ContractFile = z.infer<typeof contractFile>;
