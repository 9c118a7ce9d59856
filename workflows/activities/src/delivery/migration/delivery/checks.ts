import type { Problem, ReadBack } from '@perennial/connectors/database/delivery/port';
import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import { evidenceOf, explained } from '@perennial/domain/delivery/migration/message';
import { type CheckResult, checkId } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, toField } from '@perennial/messages/message';
import { passed, stepResultOf } from '../step-result.ts';

const problemChecks = (problems: readonly Problem[]): CheckResult[] =>
  problems.map(({ table, kind, text }, i) => ({
    level: 'L2',
    id: checkId('delivery', kind, `${i + 1}`, table),
    verdict: 'failed',
    ...asEvidence(text),
  }));

export const resultOf = (problems: readonly Problem[]): StepResult =>
  problems.length === 0 ? passed() : stepResultOf(problemChecks(problems));

/** `expected` comes from staging, so that a target which has lost its ledger too does not pass. */
export const deliveryChecks = (
  expected: Readonly<Record<string, number>>,
  found: readonly ReadBack[],
): CheckResult[] =>
  Object.entries(expected).map(([table, rows]) => {
    const {
      rows: listed = 0,
      changed = 0,
      missing: deleted = 0,
      keys = [],
    } = found.find((one) => one.table === table) ?? {};
    const head = { level: 'L2', id: checkId('delivery', table) } as const;
    const counts = { table, rows, changed, missing: deleted + Math.abs(rows - listed) };
    if (changed + counts.missing === 0)
      return { ...head, verdict: 'passed', ...evidenceOf('deliver.equal', { table, rows }) };
    return {
      ...head,
      verdict: 'failed',
      ...evidenceOf('deliver.differs', { ...counts, keys: keys.join(', ') || '-' }),
      ...toField('summary', explained('deliver.differs', { ...counts, keys: '…' })),
    };
  });
