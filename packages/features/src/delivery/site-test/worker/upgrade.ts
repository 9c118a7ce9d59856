/** Tries the parts of an upgrade that only read, before its plan is signed. */
import { forUnsignedPlan } from '@perennial/connectors/gateway/addresses';
import { measure } from '@perennial/connectors/upgrade/health/measure';
import type { ProbedSite } from '@perennial/connectors/upgrade/health/site';
import {
  type ReadingCheck,
  readingChecks,
  siteCheckOf,
  type UpgradeParts,
  writingChecks,
} from '@perennial/domain/delivery/site-test/checks';
import { siteTestMs, type TestResult } from '@perennial/domain/delivery/site-test/rules';
import {
  evaluateHealth,
  type Measurement,
  withoutBaseline,
} from '@perennial/domain/delivery/upgrade/health/rules';
import { evaluateVersion, printedVersion } from '@perennial/domain/delivery/upgrade/health/version';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { asEvidence, evidenceIn, msg, type Text } from '@perennial/messages/message';
import { tryTables } from './tables.ts';
import { failed, gatewayOf, notTried, passed, type Tested, type Trial, tryCheck, warned } from './trial.ts';

type Subject = UpgradeParts & { product: string };

const measurementOf = ({ probe, part }: ReadingCheck, result: ProbeResult): Measurement => {
  const { outcome, tookMs, output, rows } = result;
  const evidence = asEvidence(evidenceIn(result));
  if (outcome !== 'ok') return evidence;
  if (probe.kind === 'http') return { ...evidence, value: String(tookMs), pass: true };
  const value = output?.trim() ?? rows?.[0]?.[0] ?? result.value?.toString();
  // An invariant may have no rows.
  return value === undefined && part === 'check' ? evidence : { ...evidence, value: value ?? '' };
};

/** A warning is shown alone, so that a limit on the text's length cannot drop it. */
export const prerequisitesResult = (output: string, evidence: Text): TestResult => {
  const warnings = output.match(/^WARNING: .*/gm);
  return warnings ? warned(warnings.join('\n')) : passed(evidence);
};

const judge = (check: ReadingCheck, measured: Measurement, installed: string): TestResult => {
  const { value } = measured;
  const evidence = evidenceIn(measured);
  if (check.part !== 'check' && value === undefined) return failed(evidence);
  if (check.part === 'invariant') return passed(evidence);
  if (check.part === 'prerequisites') return prerequisitesResult(value ?? '', evidence);
  const result =
    check.part === 'version'
      ? evaluateVersion(printedVersion(value ?? ''), installed)
      : evaluateHealth({ ...withoutBaseline(check), count: 1 }, [measured]);
  return (result?.verdict === 'passed' ? passed : failed)(result ? evidenceIn(result) : evidence);
};

const fromWorker = (tested: Tested, installed = ''): ProbedSite =>
  forUnsignedPlan(gatewayOf(tested), {
    env: { PERENNIAL_SITE: tested.site.id, PERENNIAL_FROM: installed, PERENNIAL_TO: installed },
  });

const tablesTrial = (tested: Tested, plan: Subject): Trial => ({
  id: 'upgrade/tables',
  run: () =>
    tested.site.target?.kind === 'agent'
      ? notTried(msg('siteTest.tablesAtAgent'))
      : tryTables({ plan, probed: fromWorker(tested), signal: tested.signal }, siteTestMs),
});

const tryOne = async (tested: Tested, { product }: Subject, check: ReadingCheck): Promise<TestResult> => {
  const { site, signal } = tested;
  const { kind } = check.probe;
  const installed = site.installed?.find((one) => one.product === product)?.version ?? '';
  const siteCheck = siteCheckOf(check);
  if (siteCheck && site.target?.kind === 'agent' && !site.checkAgent)
    return notTried(msg('siteTest.needsCheckAgent'));
  if (siteCheck && (kind === 'command' || site.checkAgent)) {
    const inputs = kind === 'command' ? [site.id, installed] : [];
    return tryCheck(
      tested,
      siteCheck,
      (result) => judge(check, measurementOf(check, result), installed),
      inputs,
    );
  }
  const probed = fromWorker(tested, installed);
  return judge(
    check,
    await measure(check.probe, probed, { signal, whole: check.part === 'invariant' }),
    installed,
  );
};

export const upgradeTrials = (tested: Tested, subject: Subject): Trial[] => [
  ...readingChecks(subject).map((check) => ({
    id: `upgrade/${check.id}`,
    run: () => tryOne(tested, subject, check),
  })),
  ...(subject.data?.engine && subject.recipe.apply ? [tablesTrial(tested, subject)] : []),
  ...writingChecks(subject).map(({ id }) => ({
    id: `upgrade/check/${id}`,
    run: () => notTried(msg('siteTest.mayWrite')),
  })),
];
