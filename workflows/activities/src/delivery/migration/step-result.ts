import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import type { Finding } from '@perennial/domain/delivery/migration/run/rules';
import { type CheckResult, verdictOf } from '@perennial/domain/delivery/migration/verdict/rules';
import type { Text } from '@perennial/messages/message';
import { briefEvidence, capped, clippedEvidence } from '../../platform/flow/capped.ts';

const findingOf = ({ level, id, verdict, table, ...result }: CheckResult & { table?: string }): Finding[] =>
  verdict === 'passed'
    ? []
    : [
        {
          id: `${level}.${id}`,
          verdict,
          ...briefEvidence(result),
          ...(table === undefined ? {} : { table }),
        },
      ];

/** Converts checks to a step result that accounts for every non-passing check and has no row values. */
export const stepResultOf = (
  results: readonly (CheckResult & { table?: string })[],
  more: Partial<StepResult> = {},
): StepResult => {
  const findings = capped(results.flatMap(findingOf), more);
  return { verdict: verdictOf(results), findings, ...more };
};

/** Result of a step that performs an action and has no checks. */
export const passed = (more: Partial<StepResult> = {}): StepResult => ({
  verdict: 'passed',
  findings: [],
  ...more,
});

/** Blocks the run. The finding has no id, so it cannot be accepted as a risk. */
export const stopped = (why: Text): StepResult => ({
  verdict: 'failed',
  findings: [{ id: '', verdict: 'failed', ...clippedEvidence(why) }],
});

/** Adds the findings of further checks to a step's result, in front of its own. */
export const withFindingsOf = ({ findings }: StepResult, result: StepResult): StepResult =>
  findings.length === 0
    ? result
    : { ...result, verdict: 'failed', findings: capped([...findings, ...result.findings]) };
