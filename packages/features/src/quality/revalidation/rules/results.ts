/** Puts the stored results beside the protocol's tests. */

import type { PerformerRole } from '@perennial/domain/delivery/upgrade/manual/rules';
import type {
  Bilingual,
  RequirementSpec,
  RequirementTest,
  VendorResult,
} from '@perennial/domain/quality/requirement/rules';
import { inBoth } from '../messages.ts';
import { rehearsalTarget } from '../rules.ts';
import {
  type Deviation,
  installedAt,
  lacksResult,
  type PackFacts,
  type PackRequirement,
  type PackRun,
  type PackTest,
  type TestOutcome,
} from './pack.ts';
import { criterionOf, methodOf } from './probe-text.ts';
import { specsFor, testHash, testId, testsOf } from './tests.ts';

type Stored = { test: string; hash?: string; run: PackRun };

/** Of a rehearsal on another customer's system, only the verdict and the time are taken. */
const storedResults = ({ runs, record, site }: PackFacts): Stored[] =>
  runs.flatMap(({ customer, target, version, place, reported, results }) => {
    const isForeign = customer !== record.customer;
    const since = target === rehearsalTarget ? 0 : (installedAt(site) ?? Infinity);
    return results
      .filter(({ isOwn }) => !(isOwn && isForeign))
      .map(({ test, testHash: hash, verdict, observed, at }): Stored => {
        const run: PackRun = isForeign
          ? { verdict, at, place: { kind: 'elsewhere' }, observed: inBoth((t) => t('withheld', { verdict })) }
          : { verdict, at, place, observed, by: reported?.by.name, files: reported?.files };
        return { test, hash, run: version === site.to && at >= since ? run : { ...run, isOutdated: true } };
      });
  });

const vendorResult = (one: VendorResult): Stored => ({
  test: testId({ key: one.requirement }, { id: one.test }),
  run: {
    verdict: one.verdict,
    observed: inBoth((t) => [t('vendorCases', one.cases), ...one.notPassed].join(' ')),
    at: one.uploadedAt,
    by: one.uploadedBy,
    place: { kind: 'vendor', name: `${one.file.name} (${one.file.sha256.slice(0, 12)})` },
  },
});

/** A repeat that could not run does not undo a failure. */
const outcomeOf = (runs: readonly PackRun[]): TestOutcome => {
  const current = runs.filter(({ isOutdated }) => !isOutdated).map(({ verdict }) => verdict);
  if (current.findLast((verdict) => verdict !== 'inconclusive') === 'failed') return 'failed';
  return current.at(-1) ?? 'missing';
};

/** A person can stand in for a probe that could not run at the site, but cannot overrule one that did. */
const roleFor = (test: RequirementTest, runs: readonly PackRun[]): PerformerRole | undefined => {
  if (test.kind === 'manual') return test.role;
  const isMeasured = runs.some(
    ({ place, by, verdict, isOutdated }) =>
      place.kind === 'site' && by === undefined && verdict !== 'inconclusive' && !isOutdated,
  );
  return test.kind === 'junit' || isMeasured ? undefined : 'engineer';
};

const describe = (test: RequirementTest): Bilingual => {
  if (test.kind === 'probe') return methodOf(test);
  return test.kind === 'manual' ? test.instruction : inBoth((t) => t('method.junit', { name: test.case }));
};

const packTest = (id: string, test: RequirementTest, stored: readonly Stored[] = []): PackTest => {
  const hash = testHash(test);
  const runs = stored.map(
    (one): PackRun => ((one.hash ?? hash) === hash ? one.run : { ...one.run, isOutdated: true }),
  );
  return {
    id,
    hash,
    kind: test.kind,
    expected: test.expected,
    writes: test.writes,
    method: describe(test),
    criterion: test.kind === 'probe' ? criterionOf(test) : undefined,
    role: roleFor(test, runs),
    runs,
    result: outcomeOf(runs),
  };
};

const resultOf = (tests: readonly PackTest[]): PackRequirement['result'] => {
  if (tests.length === 0) return 'unaffected';
  if (tests.some(({ result }) => result === 'failed')) return 'failed';
  if (tests.some(lacksResult)) return 'incomplete';
  return tests.every(({ kind }) => kind === 'junit') ? 'vendorOnly' : 'passed';
};

const sinceOf = (test: PackTest | undefined): Deviation['since'] => {
  if (!test) return 'removed';
  return test.result === 'passed' || test.result === 'failed' ? test.result : 'notRepeated';
};

/** Every failure is a deviation, also one of a test that has passed since or that a later plan dropped. */
export const testResults = (
  facts: PackFacts,
): { requirements: PackRequirement[]; deviations: Deviation[] } => {
  const { plan, record, protocol, vendorResults } = facts;
  const stored = [...storedResults(facts), ...vendorResults.map(vendorResult)].sort(
    (a, b) => a.run.at - b.run.at,
  );
  const byTest = Map.groupBy(stored, ({ test }) => test);
  const affected = new Map(protocol.affected.map(({ key, reasons }) => [key, reasons]));
  const requirementOf = (spec: RequirementSpec): PackRequirement => {
    const { key, title, module, risk, regulation } = spec;
    const reasons = affected.get(key) ?? [];
    const all = testsOf(spec).map((test) =>
      packTest(testId(spec, test), test, byTest.get(testId(spec, test))),
    );
    // A failure in the rehearsal or at the vendor shows that the requirement is affected after all.
    const hasFailed = all.some(({ runs }) => runs.some(({ verdict }) => verdict === 'failed'));
    const tests = reasons.length > 0 || hasFailed ? all : [];
    return { key, title, module, risk, regulation, reasons, tests, result: resultOf(tests) };
  };
  const requirements = specsFor(plan, record.customer).map(requirementOf);
  const known = new Map(
    requirements.flatMap(({ title, tests }) => tests.map((test) => [test.id, { title, test }] as const)),
  );
  const deviations = stored
    .filter(({ run }) => run.verdict === 'failed')
    .map(
      ({ test, run }): Deviation => ({
        id: `${test}@${run.at}`,
        test,
        title: known.get(test)?.title ?? { zh: '', en: '' },
        run,
        since: sinceOf(known.get(test)?.test),
        outcomes: [],
      }),
    );
  return { requirements, deviations };
};
