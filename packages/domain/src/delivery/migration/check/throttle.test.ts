import { expect, test } from 'vitest';
import type { Source } from '../plan/rules.ts';
import { aPlan } from '../testing/a-migration.ts';
import type { PlanFacts } from './rules.ts';
import { throttleFindings } from './throttle.ts';

const found = (kind: Source['kind'], facts: PlanFacts) =>
  throttleFindings(
    {
      ...aPlan(),
      source: { kind, connection: 'secret:legacy' },
      throttle: { maxActiveSessions: 20, maxLagMs: 1_000 },
    },
    facts,
  ).map(({ level, path, code, remedy }) => [`${level} ${path} ${code}`, remedy]);

const blind: PlanFacts = { seesLag: true, sourceSees: { sessions: false, lag: false } };
const grant = 'Run GRANT pg_read_all_stats for that user.';

test.each<[Source['kind'], PlanFacts, [finding: string, remedy: string][]]>([
  ['postgres', { seesLag: true, sourceSees: { sessions: true, lag: true } }, []],
  ['postgres', blind, [['error /throttle/maxActiveSessions rights', grant]]],
  [
    'mysql',
    { seesLag: false, sourceSees: { sessions: true, lag: false } },
    [
      ['error /throttle/maxLagMs rights', grant],
      ['error /throttle/maxLagMs rights', expect.stringContaining('SLAVE MONITOR')],
    ],
  ],
  ['files', { seesLag: true }, [['error /throttle/maxActiveSessions unsupported', expect.any(String)]]],
])('%s: a limit nobody could keep to is named with what is missing (%#)', (kind, facts, expected) =>
  expect(found(kind, facts)).toEqual(expected),
);

test('what was not measured is never taken for seen', () =>
  expect(found('mysql', {}).map(([finding]) => finding)).toEqual([
    'warning  unmeasured',
    'warning  unmeasured',
  ]));
