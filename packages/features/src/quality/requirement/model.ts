/** Requirements as people write them. `rules/merge.ts` supplies what they leave out. */

import { productId, registerId } from '@perennial/domain/customers/register/id';
import { both } from '@perennial/domain/delivery/release/schema';
import { performerRoles } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { Probe } from '@perennial/domain/delivery/upgrade/plan/probe/rules';
import { probe } from '@perennial/domain/delivery/upgrade/plan/schema';
import { closed } from '@perennial/domain/input/closed';
import { halfWidth } from '@perennial/domain/input/half-width';
import { isObject } from '@perennial/domain/input/is-object';
import { rule } from '@perennial/domain/input/rule';
import { itemsOf } from '@perennial/domain/input/salvage';
import { text } from '@perennial/domain/input/text';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { methodOf } from '@perennial/domain/prevention/probe/rules';
import { requirementLimits, requirementRisks } from '@perennial/domain/quality/requirement/rules';
import { z } from 'zod';
import { withPlanProbes } from '../../prevention/product/rules/plan-probe.ts';

export const requirementKey = z
  .string(rule('input.quoted'))
  .overwrite((key) => halfWidth(key).normalize().trim())
  .regex(/^[\p{L}\p{N}][\p{L}\p{N} ._/-]{0,39}$/u, rule('requirement.keyFormat'));

const anyTest = {
  id: z
    .string()
    .regex(/^[a-z0-9][a-z0-9-]{0,62}$/, rule('input.idDashes'))
    .optional(),
  expected: both(2_000).optional().describe('Default: the title of the requirement'),
  writes: z.boolean().optional().describe('It changes data, so it never runs at a production site'),
};

/** SQL probes run in a read-only transaction. */
const isReadOnly = (given: Probe): boolean =>
  given.kind === 'http'
    ? ['GET', 'HEAD'].includes(methodOf(given))
    : given.kind === 'sql' || given.kind === 'prometheus';

const probeTest = closed({
  kind: z.literal('probe'),
  ...anyTest,
  probe,
  expect: closed({
    min: z.number().optional(),
    max: z.number().optional(),
    equals: z.string(rule('input.quoted')).max(1_000).optional(),
  }).optional(),
})
  .refine(
    ({ probe: { kind }, expect }) =>
      expect
        ? Object.keys(expect).length > 0 && (expect.min ?? -Infinity) <= (expect.max ?? Infinity)
        : kind === 'http' || kind === 'webhook',
    { path: ['expect'], ...rule('requirement.cannotPass') },
  )
  .refine((test) => test.writes !== undefined || isReadOnly(test.probe), {
    path: ['writes'],
    ...rule('requirement.writesRequired'),
  });

const withKind = (test: unknown): unknown => {
  if (!isObject(test)) return test;
  const kind = 'probe' in test ? 'probe' : 'case' in test ? 'junit' : 'manual';
  return itemsOf(withPlanProbes([{ kind, ...test }]))[0];
};

const testInput = z.preprocess(
  withKind,
  z.discriminatedUnion('kind', [
    probeTest,
    closed({
      kind: z.literal('manual'),
      ...anyTest,
      role: z.enum(performerRoles).optional(),
      instruction: both(4_000),
    }),
    closed({ kind: z.literal('junit'), ...anyTest, case: text(500) }),
  ]),
);
export type TestInput = z.output<typeof testInput>;

const names = z.array(text(200)).max(100).optional();

const content = {
  title: both(1_000),
  module: text(200).describe('Its id or name in the master data'),
  risk: z.enum(requirementRisks),
  tables: names,
  interfaces: names,
  customizations: names,
  regulation: registerId.nullable().optional().describe('The regulation that added it. Null removes it.'),
  tests: z.array(testInput).max(requirementLimits.tests).optional(),
};

export const requirementInput = closed({ key: requirementKey, customer: registerId.optional(), ...content });
export type RequirementInput = z.output<typeof requirementInput>;

export const addBody = closed({ product: productId, ...requirementInput.shape });
export const editBody = closed({
  ...z.object(content).partial().shape,
  removeTest: anyTest.id.describe('The id of a test to remove'),
  reason: reasonText,
});

const useText = both(4_000);

export const intendedUseBody = closed({
  product: productId,
  text: useText.nullable().describe('Null removes it'),
  reason: reasonText.optional(),
});

export const requirementFile = closed({
  product: productId.optional(),
  intendedUse: useText.optional(),
  requirements: z.array(requirementInput).max(requirementLimits.perProduct),
});
export type RequirementFile = z.output<typeof requirementFile>;
