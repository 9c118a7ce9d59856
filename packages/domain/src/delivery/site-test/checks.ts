/** The parts of an upgrade that only read. In a signed check set, they can be tried before any plan is signed. */

import type { SiteCheck } from '../../prevention/probe/rules.ts';
import { quote } from '../site-data/scripts/bash.ts';
import { probeOfPlan } from '../upgrade/plan/probe/translate.ts';
import type { HealthCheck, Recipe, ScriptedPlan } from '../upgrade/plan/rules.ts';

/** Of a plan, or of a product file. */
export type UpgradeParts = Pick<
  ScriptedPlan,
  'checks' | 'regression' | 'invariants' | 'data' | 'exclude' | 'writers'
> & {
  recipe: Partial<Recipe>;
};

/** A regression test may book a transaction. */
const onlyReads = ({ probe }: HealthCheck): boolean =>
  probe.kind === 'http'
    ? probe.body === undefined && ['GET', 'HEAD'].includes(probe.method ?? 'GET')
    : probe.kind === 'sql' || probe.kind === 'prometheus';

export type ReadingCheck = HealthCheck & { part: 'version' | 'prerequisites' | 'check' | 'invariant' };

export const readingChecks = ({ recipe, checks, regression, invariants }: UpgradeParts): ReadingCheck[] => [
  ...(['version', 'prerequisites'] as const).flatMap((part): ReadingCheck[] => {
    const step = recipe[part];
    return step
      ? [{ id: part, part, probe: { kind: 'command', run: step.run, timeoutMs: step.timeoutMs } }]
      : [];
  }),
  ...[...checks, ...regression.filter(onlyReads)].map(
    (one): ReadingCheck => ({ ...one, id: `check/${one.id}`, part: 'check' }),
  ),
  ...invariants.map((one): ReadingCheck => ({ ...one, id: `invariant/${one.id}`, part: 'invariant' })),
];

export const writingChecks = ({ regression }: UpgradeParts): HealthCheck[] =>
  regression.filter((one) => !onlyReads(one));

/** The site and its version are inputs, so that an upgrade does not void the signature. */
export const asPlanRunsIt = (script: string): string =>
  `export PERENNIAL_SITE="$PERENNIAL_INPUT_1" PERENNIAL_FROM="$PERENNIAL_INPUT_2" PERENNIAL_TO="$PERENNIAL_INPUT_2"
exec bash --norc -eo pipefail -c ${quote(`shopt -s inherit_errexit 2>/dev/null || :; ${script}`)}`;

const timeoutMs = 40_000;

/** Returns undefined for a webhook, which does not run at the site. */
export const siteCheckOf = ({ id, probe: planned }: ReadingCheck): SiteCheck | undefined => {
  if (planned.kind === 'webhook') return undefined;
  const probe = { ...probeOfPlan(planned), timeoutMs };
  if (probe.how === 'command') probe.script = asPlanRunsIt(probe.script);
  return { id: `product/${id}`, name: `站点测试 Site test: ${id}`, probe };
};
