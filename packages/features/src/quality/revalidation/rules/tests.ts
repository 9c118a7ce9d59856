/** The tests of a protocol, and who may report their results. */

import type { PerformerRole } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { RequirementSpec, RequirementTest } from '@perennial/domain/quality/requirement/rules';
import { type Actor, isCustomerRole, rolesOf } from '@perennial/domain/scope/rules';
import { inBoth } from '../messages.ts';

export const specsFor = ({ requirements = [] }: UpgradePlan, customer: string): RequirementSpec[] =>
  requirements.filter((spec) => (spec.customer ?? customer) === customer);

export const testId = ({ key }: Pick<RequirementSpec, 'key'>, { id }: Pick<RequirementTest, 'id'>): string =>
  `${key}/${id}`;

export const testHash = (test: RequirementTest): string => textHash(canonicalText(test)).slice(0, 16);

/** The customer confirms a requirement that has no test, or whose high risk only the vendor has tested. */
export const testsOf = ({ risk, title, tests }: RequirementSpec): RequirementTest[] => {
  if (tests.some(({ kind }) => kind !== 'junit' || risk !== 'high')) return tests;
  const instruction = inBoth((t) => t('confirmInstruction'));
  return [...tests, { id: '+', kind: 'manual', role: 'customer', instruction, expected: title }];
};

/** A small team has no person for every role, so a lead stands in for staff. The owner answers for every test. */
export const mayActAs = (actor: Actor, role: PerformerRole): boolean =>
  rolesOf(actor).some(
    (held) => held === role || held === 'customer-owner' || (held === 'lead' && !isCustomerRole(role)),
  );
