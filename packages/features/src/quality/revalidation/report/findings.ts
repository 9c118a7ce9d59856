/** The conclusion with its coverage, in the same sentences on the first page and for the signer. */
import { alarming } from '@perennial/domain/delivery/upgrade/check/rehearsal-warnings';
import { obstaclesOf } from '../rules/compose.ts';
import {
  affectsNone,
  allTests,
  isOpenDeviation,
  lacksResult,
  type Pack,
  type PackRequirement,
} from '../rules/pack.ts';
import type { PackFormatter } from './format.ts';

const given = (...lines: (string | false | undefined)[]): string[] => lines.flatMap((line) => line || []);

const withResult = (all: readonly PackRequirement[], wanted: PackRequirement['result']): PackRequirement[] =>
  all.filter(({ result }) => result === wanted);

const passedOf = (all: readonly PackRequirement[]) => ({
  passed: withResult(all, 'passed').length,
  total: all.length,
});

export const findingsOf = (
  pack: Pack,
  f: PackFormatter,
): Record<'results' | 'problems' | 'gaps', string[]> => {
  const { t, some } = f;
  const { requirements, deviations, uncovered, installation, remark } = pack;
  const high = requirements.filter(({ risk }) => risk === 'high');
  const others = requirements.filter(({ risk, tests }) => risk !== 'high' && tests.length > 0);
  const namesOf = (all: readonly PackRequirement[]): string => some(all.map(f.requirement));
  const latest = allTests(pack).flatMap((test) => (lacksResult(test) ? [] : (test.runs.at(-1) ?? [])));
  const vendor = latest.filter(({ place }) => place.kind === 'vendor').length;
  const measured = latest.filter(({ by }) => by === undefined).length;
  const counted = (line: 'offSite' | 'missing' | 'unaffected' | 'vendorOnly', { length: count }: unknown[]) =>
    count > 0 && t(`line.${line}`, { count });
  const listed = (line: 'failed' | 'uncovered' | 'later' | 'checks' | 'earlier', names: string[]) =>
    names.length > 0 && t(`line.${line}`, { names: some(names) });
  const unclear = installation.checks.filter(({ runs }) => runs.at(-1)?.verdict !== 'passed');
  const warnings = installation.checks.flatMap(({ title, runs }) => {
    const last = runs.at(-1);
    const isWarning = last?.by !== undefined && last.verdict === 'passed' && alarming.test(last.observed.zh);
    return isWarning ? t('labelled', { label: f.localized(title), text: f.localized(last.observed) }) : [];
  });
  return {
    results: given(
      high.length > 0 && t('line.high', passedOf(high)),
      others.length > 0 && t('line.others', passedOf(others)),
      affectsNone(pack)
        ? t('line.noneAffected')
        : t('line.sources', { measured, vendor, reported: latest.length - measured - vendor }),
    ),
    problems: given(
      ...obstaclesOf(pack).map((one) =>
        one === 'highFailed' || one === 'highMissing'
          ? t(`obstacle.${one}`, {
              names: namesOf(withResult(high, one === 'highFailed' ? 'failed' : 'incomplete')),
            })
          : t(`obstacle.${one}`),
      ),
      listed('failed', withResult(others, 'failed').map(f.requirement)),
      deviations.length > 0 &&
        t('line.deviations', { count: deviations.length, open: deviations.filter(isOpenDeviation).length }),
      ...warnings,
      listed('earlier', pack.earlier),
    ),
    gaps: given(
      counted('missing', allTests(pack).filter(lacksResult)),
      remark && t('labelled', { label: t('remark'), text: f.note(remark) }),
      installation.outcome === 'done' &&
        listed(
          'checks',
          unclear.map(({ title }) => f.localized(title)),
        ),
      counted(
        'offSite',
        latest.filter(({ place }) => place.kind !== 'site' && place.kind !== 'vendor'),
      ),
      counted('vendorOnly', withResult(requirements, 'vendorOnly')),
      counted('unaffected', withResult(requirements, 'unaffected')),
      listed(
        'uncovered',
        [...uncovered.modules, ...uncovered.customizations, ...uncovered.interfaces].map(f.localized),
      ),
      listed('later', uncovered.later.map(f.requirement)),
      t('limit.compliance'),
    ),
  };
};
