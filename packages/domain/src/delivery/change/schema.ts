/** What HTTP accepts about changes. */
import { z } from 'zod';
import { registerId } from '../../customers/register/id.ts';
import { checkKinds } from '../../desk/ticket/rules.ts';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { reasonText } from '../../platform/reason/schema.ts';
import { changeKinds, riskClasses, rollbackResults } from './rules.ts';

const sha256 = z.string().regex(/^[0-9a-f]{64}$/, rule('attachment.hashFormat'));

const evidence = z
  .array(closed({ what: text(500), result: text(2_000), attachments: z.array(sha256).max(20).default([]) }))
  .max(50)
  .default([]);
const source = closed({ type: z.enum(['ticket', 'migration', 'regulation']), id: text(60) }).optional();
const sites = z.array(registerId).min(1, rule('change.sitesRequired')).max(200);

export const changeBody = closed({
  kind: z.enum(changeKinds).exclude(['upgrade'], rule('change.kind')),
  risk: z.enum(riskClasses),
  title: text(200),
  reason: reasonText,
  sites,
  modules: z.array(registerId).max(50).default([]),
  items: z.array(registerId).max(200).default([]),
  impact: text(2_000),
  evidence,
  rollbackPlan: text(4_000),
  repeatable: z.literal(true).optional(),
  source,
}).refine(({ repeatable, risk }) => !repeatable || risk !== 'emergency', {
  path: ['repeatable'],
  ...rule('change.emergencyModel'),
});

/** A standard change; the rest is as its model has it. */
export const repeatBody = closed({ reason: reasonText, sites: sites.optional(), evidence, source });

const nothing = z.strictObject({});

/** By the names of their routes. */
export const changeStepBodies = {
  approve: nothing,
  execute: nothing,
  verify: z.strictObject({
    checks: z
      .array(
        z.strictObject({
          kind: z.enum(checkKinds),
          result: z.enum(['pass', 'fail']),
          note: text(1_000).optional(),
        }),
      )
      .min(1, rule('change.checksRequired'))
      .max(50),
  }),
  rollback: z.strictObject({ result: z.enum(rollbackResults), reason: reasonText }),
  close: nothing,
  repeat: repeatBody,
  withdraw: z.strictObject({ reason: reasonText }),
  assess: z.strictObject({ result: z.enum(['effective', 'not-effective']), note: text(2_000) }),
} as const;
export type PostedChangeStep = keyof typeof changeStepBodies;
