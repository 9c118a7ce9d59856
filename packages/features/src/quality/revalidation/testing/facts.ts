/** Requirements, and results of their tests. */

import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { opening } from '@perennial/domain/delivery/upgrade/testing/a-site';
import type {
  RequirementRisk,
  RequirementSpec,
  RequirementTest,
} from '@perennial/domain/quality/requirement/rules';
import { testHash, testId } from '../rules/tests.ts';
import type { TestRun, TestVerdict } from '../rules.ts';

export const both = (text: string) => ({ zh: text, en: text });

export const aProbe = (run: string, more = {}): RequirementTest => ({
  id: 'probe',
  kind: 'probe',
  expected: both('ok'),
  probe: { kind: 'command', run },
  expect: { equals: 'ok' },
  ...more,
});

export const aManualTest = (more = {}): RequirementTest => ({
  id: 'manual',
  kind: 'manual',
  role: 'customer',
  instruction: both('扫描标签'),
  expected: both('批号一致'),
  ...more,
});

export const aSpec = (
  key: string,
  risk: RequirementRisk,
  tests = [aProbe('true')],
  more = {},
): RequirementSpec => ({
  key,
  risk,
  tests,
  title: both('批号追溯'),
  module: 'stock',
  tables: [],
  interfaces: [],
  customizations: [],
  ...more,
});

export const aChange = (more = {}) => ({
  modules: ['stock'],
  tables: [],
  knowsAllTables: true,
  registeredModules: ['stock', 'sales'],
  interfaces: [],
  customizations: [],
  ...more,
});

export const upgraded = (at: number): Partial<SiteUpgrade> => ({
  state: 'done',
  outcome: 'done',
  stages: [{ stage: 'apply', startedAt: at, endedAt: at, plannedMs: 1, pausedMs: 0 }],
  steps: [{ id: 'site.version', stage: 'verify', verdict: 'passed', evidence: '1.1.0', at, tookMs: 1 }],
});

/** One run of the requirement's tests, with a result for each verdict. */
export const aRun = (
  spec: RequirementSpec,
  verdicts: TestVerdict[],
  more = {},
): Omit<TestRun, 'tenant' | 'rev'> => ({
  id: spec.key,
  upgrade: 'U-1',
  openedAt: opening,
  customer: 'acme',
  target: 'acme-shanghai',
  version: '1.1.0',
  place: { kind: 'site', name: '上海工厂' },
  results: spec.tests.flatMap((test) =>
    verdicts.map((verdict, i) => ({
      test: testId(spec, test),
      testHash: testHash(test),
      ...(spec.customer && { isOwn: true as const }),
      verdict,
      observed: both('L-2026-17'),
      at: opening + 1 + i,
    })),
  ),
  ...more,
});
