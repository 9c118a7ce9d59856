/** What the upgrade itself recorded: its steps and checks, and everything in it that did not go as planned. */

import { isManual } from '@perennial/domain/delivery/upgrade/manual/rules';
import { recipeSteps } from '@perennial/domain/delivery/upgrade/plan/steps';
import {
  dataCheck,
  type PastRollback,
  requirementsCheck,
  versionCheck,
} from '@perennial/domain/delivery/upgrade/site/rules';
import type { Bilingual } from '@perennial/domain/quality/requirement/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { evidenceIn } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import { inBoth } from '../messages.ts';
import type { Place } from '../rules.ts';
import { earlierResults, historyOf, inFull, type Result, rollbackReason } from './history.ts';
import {
  type Deviation,
  type InstallationCheck,
  installedAt,
  type Pack,
  type PackFacts,
  type PackRun,
} from './pack.ts';
import { criterionOf } from './probe-text.ts';

type Planned = Omit<InstallationCheck, 'runs'> & { isStep?: true };

const named = ({ id, title = { zh: id, en: id } }: { id: string; title?: Bilingual }) => ({ id, title });

const plannedChecks = ({ plan, site }: PackFacts): Planned[] => [
  ...recipeSteps({ ...plan.recipe, scratch: [] }).map(
    (step): Planned => ({ ...named(step), expected: inBoth((t) => t('expect.step')), isStep: true }),
  ),
  { id: versionCheck, title: inBoth((t) => t('check.version')), expected: inBoth(() => site.to) },
  { id: dataCheck, title: inBoth((t) => t('check.data')), expected: inBoth((t) => t('expect.data')) },
  ...plan.invariants.map((one) => ({
    ...named(one),
    expected: inBoth((t) =>
      [t('expect.invariant'), 'query' in one.probe && one.probe.query].filter(Boolean).join(' · '),
    ),
  })),
  ...[...plan.checks, ...plan.regression].map((one) => ({
    ...named(one),
    expected: isManual(one) ? one.probe.instruction : criterionOf(one),
  })),
];

const runOf = (result: Result, place: Place, isStep?: boolean): PackRun => {
  const { verdict, warning, at, reported } = result;
  // A script's output is for engineers, and stays with the upgrade.
  const isOutput = isStep && verdict === 'passed' && !reported;
  return {
    verdict: verdict === 'skipped' || (warning && !isStep && !reported) ? 'inconclusive' : verdict,
    observed: inBoth((t, locale) =>
      isOutput
        ? t('stepDone')
        : oneLine(findingIn(locale, evidenceIn(result), 'console'), Number.POSITIVE_INFINITY),
    ),
    at,
    place,
    by: reported?.by.name,
    files: reported?.files,
  };
};

/** A person's reason may be about a whole wave, and name other customers. */
const rollbackDeviation = (
  rollback: PastRollback,
  place: Place,
  { isOwnPlan, site, evidence }: PackFacts,
): Deviation => ({
  id: `rollback@${rollback.calledAt}`,
  title: inBoth((t) => t('check.rollback')),
  run: {
    verdict: 'failed',
    observed: inBoth((t, locale) =>
      rollback.cause === 'person' && !isOwnPlan
        ? t('rollbackByPerson')
        : findingIn(locale, rollbackReason(evidence, rollback), 'console').replace(/^site\.\w+[:：]\s*/, ''),
    ),
    at: rollback.calledAt,
    place,
    isEvent: true,
  },
  since: (installedAt(site) ?? 0) > rollback.calledAt ? 'reinstalled' : 'rolledBack',
  outcomes: [],
});

export const installationOf = (facts: PackFacts): Pick<Pack, 'installation' | 'deviations'> => {
  const { record, plan, site, releases } = facts;
  const place: Place = { kind: 'site', name: record.siteName };
  const at = installedAt(site);
  const planned = plannedChecks(facts);
  const steps = site.steps.filter(({ stage }) => stage !== 'rollback');
  const history = historyOf(facts);
  const checks = planned.map(({ isStep, ...check }): InstallationCheck => {
    const last = steps.find(
      (step) => step.id === check.id && (isStep || (step.stage === 'verify' && step.at >= (at ?? Infinity))),
    );
    const own = history.filter(({ id, isBefore }) => id === check.id && (isStep || !isBefore));
    // An uploaded comparison rests on its baseline too.
    const isInvariant = plan.invariants.some(({ id }) => id === check.id);
    const baseline = isInvariant
      ? steps.find(({ id, stage }) => id === check.id && stage === 'drain')
      : undefined;
    const withBaseline = (run: PackRun): PackRun =>
      baseline?.reported ? { ...run, files: [...baseline.reported.files, ...(run.files ?? [])] } : run;
    const runs = earlierResults(own, last).map(
      (one): PackRun => ({
        ...runOf(one, place, isStep),
        ...(one.verdict === 'passed' && { isOutdated: true }),
      }),
    );
    if (last) runs.push(runOf({ ...(inFull(own, last) ?? last), warning: last.warning }, place, isStep));
    return { ...check, runs: runs.map(withBaseline) };
  });
  const accepted = steps.flatMap(({ accepted: risk, ...step }): Deviation | [] =>
    risk && step.id !== requirementsCheck
      ? {
          id: `${step.id}@${risk.at}`,
          title: planned.find(({ id }) => id === step.id)?.title ?? inBoth((t) => t('check.other')),
          run: runOf({ ...(inFull(history, step) ?? step), at: step.at, warning: step.warning }, place),
          since: 'accepted',
          outcomes: [{ text: risk.reason, by: { id: risk.by, name: facts.nameOf(risk.by) }, at: risk.at }],
        }
      : [],
  );
  const repeated = checks.flatMap(({ id, title, runs }) =>
    runs
      .slice(0, -1)
      .filter(({ verdict }) => verdict === 'failed')
      .map(
        (run): Deviation => ({
          id: `${id}@${run.at}`,
          title,
          run,
          since: runs.at(-1)?.verdict === 'passed' ? 'passed' : 'failed',
          outcomes: [],
        }),
      ),
  );
  const rollbacks = [...(site.rollbacks ?? []), ...(site.rollback ? [site.rollback] : [])];
  const isDelivered = steps.some(
    ({ id, verdict, reported }) => id === 'site.artefacts' && verdict === 'passed' && !reported,
  );
  const artefacts = (releases[0]?.artefacts ?? []).map(({ name, sha256 }) => ({
    name,
    sha256,
    isVerified: isDelivered && (plan.artefacts ?? []).some((one) => one.sha256 === sha256),
  }));
  const version = checks.find(({ id }) => id === versionCheck)?.runs.at(-1);
  return {
    installation: { outcome: site.outcome, at, version, artefacts, checks },
    deviations: [...accepted, ...repeated, ...rollbacks.map((one) => rollbackDeviation(one, place, facts))],
  };
};
