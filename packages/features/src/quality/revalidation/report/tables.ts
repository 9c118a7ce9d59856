/** The tables of a printed pack. */

import type { Cell, NameOf, Rich } from '@perennial/report-layout/page/model';
import type { TestRow, ValidationRecord } from '@perennial/report-layout/validation/sections';
import { performerText, placeText } from '../messages.ts';
import {
  deviationNo,
  isOpenDeviation,
  lacksResult,
  type Pack,
  type PackRequirement,
  type PackRun,
} from '../rules/pack.ts';
import type { PackFormatter } from './format.ts';

const tones = {
  passed: 'good',
  failed: 'bad',
  incomplete: 'open',
  vendorOnly: 'open',
  unaffected: 'open',
} as const;

const parts = (...texts: (string | false | undefined)[]): string => texts.filter(Boolean).join(' · ');

const runRow = (run: PackRun, { t, at, localized }: PackFormatter): TestRow['runs'][number] => ({
  observed: {
    text: localized(run.observed),
    note: parts(
      ...(run.files ?? []).map(({ name, sha256 }) => `${name} (${sha256.slice(0, 12)})`),
      run.isOutdated && t('outdated'),
    ),
  },
  result: run.verdict,
  performed: { text: performerText(t, run), note: parts(at(run.at), placeText(t, run.place)) },
});

export const resultGroups = (
  { requirements, installation }: Pack,
  f: PackFormatter,
): ValidationRecord['results'] => {
  const { t, v, localized } = f;
  const ofRequirements = requirements.flatMap(({ title, tests }) =>
    tests.map(
      ({ id, method, expected, criterion, runs }): TestRow => ({
        no: id,
        test: { text: localized(title), note: localized(method) },
        expected: { text: localized(expected), note: criterion && localized(criterion) },
        runs: runs.map((run) => runRow(run, f)),
      }),
    ),
  );
  const ofInstallation = installation.checks.map(
    ({ title, expected, runs }, i): TestRow => ({
      no: `IQ-${i + 1}`,
      test: localized(title),
      expected: localized(expected),
      runs: runs.map((run) => runRow(run, f)),
    }),
  );
  return [
    { title: v('results'), tests: ofRequirements },
    { title: t('installation'), tests: ofInstallation },
  ];
};

export const deviationRows = ({ deviations }: Pack, f: PackFormatter): ValidationRecord['deviations'] =>
  deviations.map((one, i) => {
    const { run, since, outcomes } = one;
    const { t } = f;
    const outcome: Rich = {
      text: t(`since.${since}`),
      tone: since === 'passed' || since === 'reinstalled' ? 'good' : 'bad',
      note: isOpenDeviation(one) ? f.v('noOutcome') : outcomes.map(f.note).join(' → '),
    };
    const note = parts(
      f.localized(run.observed),
      performerText(t, run),
      f.at(run.at),
      placeText(t, run.place),
    );
    return { no: deviationNo(one, i), what: { text: f.deviation(one), note }, outcome };
  });

/** Returns a function that gives the numbers of a test's deviations. */
export const deviationNumbers = ({ deviations }: Pack): ((test: string) => string[]) => {
  const byTest = Map.groupBy(deviations.entries(), ([, { test }]) => test);
  return (test) => byTest.get(test)?.map(([i, one]) => deviationNo(one, i)) ?? [];
};

export const reasonsText = ({ reasons, regulation }: PackRequirement, { t, list }: PackFormatter): string =>
  list(
    reasons.map((one) =>
      one === 'regulation' ? `${t('reason.regulation')} ${regulation}` : t(`reason.${one}`),
    ),
  ) || '–';

export const matrixTable = (pack: Pack, f: PackFormatter, nameOf: NameOf): ValidationRecord['matrix'] => {
  const { t, v, list } = f;
  const numbersOf = deviationNumbers(pack);
  return {
    columns: [
      { title: v('requirement'), share: 34, primary: true },
      { title: t('risk'), share: 10 },
      { title: t('why'), share: 17 },
      { title: v('test'), share: 24 },
      { title: v('result'), share: 15 },
    ],
    rows: pack.requirements.map((one): Cell[] => [
      { text: f.requirement(one), note: nameOf('module', one.module) },
      t(`risk.${one.risk}`),
      reasonsText(one, f),
      list(one.tests.map(({ id }) => id)) || '–',
      {
        text: t(`result.${one.result}`),
        tone: tones[one.result],
        note: list(one.tests.flatMap(({ id }) => numbersOf(id))),
      },
    ]),
  };
};

export const untestedRows = (
  { requirements, uncovered, installation }: Pack,
  f: PackFormatter,
): [what: string, reason: string][] => {
  const { t, v } = f;
  type Row = [string, string];
  const withRisk = (name: string, risk: PackRequirement['risk']): string =>
    parts(name, t('labelled', { label: t('risk'), text: t(`risk.${risk}`) }));
  return [
    ...requirements.flatMap(({ title, risk, tests }) =>
      tests.filter(lacksResult).map(({ id: key, kind, result, runs }): Row => {
        const last = result === 'inconclusive' && runs.at(-1);
        const reason = kind === 'junit' && !last ? t('untested.noCase') : v(result);
        return [
          withRisk(f.requirement({ key, title }), risk),
          parts(reason, last && f.localized(last.observed)),
        ];
      }),
    ),
    ...(installation.outcome === 'done' ? installation.checks : []).flatMap(({ title, runs }): Row[] => {
      const verdict = runs.at(-1)?.verdict ?? 'missing';
      return verdict === 'missing' || verdict === 'inconclusive' ? [[f.localized(title), v(verdict)]] : [];
    }),
    ...(['modules', 'customizations', 'interfaces'] as const).flatMap((kind) =>
      uncovered[kind].map(
        (text): Row => [t('labelled', { label: t(kind), text: f.localized(text) }), t('untested.uncovered')],
      ),
    ),
    ...uncovered.later.map((one): Row => [withRisk(f.requirement(one), one.risk), t('untested.later')]),
    ...(['vendorOnly', 'unaffected'] as const).flatMap((kind) =>
      requirements
        .filter(({ result }) => result === kind)
        .map((one): Row => [withRisk(f.requirement(one), one.risk), t(`untested.${kind}`)]),
    ),
  ];
};
