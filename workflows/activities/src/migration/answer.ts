import type { Answer } from '@perennial/definitions/migration/activities';
import type { Finding } from '@perennial/domain/migration/run/rules';
import { type CheckResult, verdictOf } from '@perennial/domain/migration/verdict/rules';
import { capped, clip } from '../flow/capped.ts';

const findingOf = ({
  level,
  id,
  verdict,
  evidence,
  summary,
  table,
}: CheckResult & { table?: string }): Finding[] =>
  verdict === 'passed'
    ? []
    : [
        {
          id: `${level}.${id}`,
          verdict,
          evidence: clip(summary ?? evidence),
          ...(table === undefined ? {} : { table }),
        },
      ];

/** What a step's checks say to the workflow: no values of rows, and nothing that did not pass left out. */
export const answerOf = (
  results: readonly (CheckResult & { table?: string })[],
  more: Partial<Answer> = {},
): Answer => {
  const findings = capped(results.flatMap(findingOf), more);
  return { verdict: verdictOf(results), findings, ...more };
};

/** Of a step that does something rather than looks at something. */
export const passed = (more: Partial<Answer> = {}): Answer => ({ verdict: 'passed', findings: [], ...more });
