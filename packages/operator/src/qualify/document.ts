import { amountText } from '@perennial/messages/format/money';
import { formatInstant } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { qualifyMessages } from '@perennial/messages/platform/qualify';
import { validationMessages } from '@perennial/messages/quality/validation';
import type { Locale } from '@perennial/messages/translate';
import type { Cell, PrintedDocument, Rich } from '@perennial/report-layout/page/model';
import {
  resultCell,
  type ValidationRecord,
  validationSections,
} from '@perennial/report-layout/validation/sections';
import { type Qualification, results, type StepResult } from './protocol.ts';

type Translate = ReturnType<typeof qualifyMessages>;

const namedValues = [
  'yes',
  'no',
  'ok',
  'warning',
  'failed',
  'accepted',
  'running',
  'pending',
  'approved',
  'valid',
  'invalid',
] as const;
const limits = ['use', 'features', 'outside', 'data', 'clauses'] as const;

const valueCell = (t: Translate, value: string | null, note?: string): Rich => {
  if (value === null) return { text: t('notObserved'), note };
  if (/^4\d\d (?!ms$)/.test(value)) return { text: t('refused'), note: value };
  if (value.startsWith('CNY '))
    return { text: amountText(Math.round(Number(value.slice(4)) * 100), 'CNY', 'en'), note };
  const name = namedValues.find((one) => one === value);
  return { text: name ? t(`value.${name}`) : value, note };
};

const timeText = (iso: string): string => formatInstant(iso, defaultTimeZone);

const isInstallation = (id: StepResult['id']): id is Extract<StepResult['id'], `installation.${string}`> =>
  id.startsWith('installation.');

const expectedCell = (t: Translate, { id, expected }: StepResult): Rich =>
  isInstallation(id) ? { text: t(`${id}.expected`) } : valueCell(t, expected);

const observedCell = (t: Translate, { id, observed, evidence, measured }: StepResult): Rich =>
  isInstallation(id) && measured !== undefined
    ? { text: t(`${id}.observed`, { value: measured }) }
    : valueCell(t, observed, evidence);

const installedOf = (t: Translate, { version, components }: Qualification): ValidationRecord['installed'] => [
  ['Perennial', version, t('basis.command')],
  ...components.map(({ name, version: found, error }): [Cell, Cell, Cell] => [
    t(`component.${name}`),
    found ?? valueCell(t, null, error),
    t(name === 'node' || name === 'system' ? 'basis.command' : 'basis.server'),
  ]),
];

const recordOf = (of: Qualification, lang: Locale): ValidationRecord => {
  const [t, shared] = [qualifyMessages(lang), validationMessages(lang)];
  const checks = of.checks.map((check) => ({
    ...check,
    title: `${t(check.name)} (${check.no})`,
    stopped: check.error === undefined ? undefined : t('stopped', { reason: check.error }),
    steps: check.steps.map((step, i) => ({ ...step, no: `${check.no}.${i + 1}` })),
  }));
  const deviations = checks
    .flatMap(({ steps }) => steps)
    .filter(({ result, observed }) => result === 'failed' || observed === 'warning');
  const performer = t('performer', { name: of.tester.name ?? of.tester.account });
  const columns = [t('review.role'), t('review.name'), t('review.signature'), t('review.date')];
  return {
    use: [
      { kind: 'text', text: t('use') },
      { kind: 'text', text: t('purpose') },
    ],
    installed: installedOf(t, of),
    deviations: deviations.map((step, i) => ({
      no: `${i + 1}`,
      what: {
        text: `${step.no} ${t(step.id)}`,
        note: t('deviation', { expected: expectedCell(t, step).text, observed: observedCell(t, step).text }),
      },
      outcome: undefined,
    })),
    notTested: checks.flatMap(({ title, steps, stopped }): ValidationRecord['notTested'] => {
      const note = steps.flatMap(({ no, result }) => (result === 'inconclusive' ? no : [])).join(', ');
      return note || stopped ? [[{ text: title, note }, stopped ?? t('notObserved')]] : [];
    }),
    limits: limits.map((limit) => t(`limits.${limit}`)),
    signatures: { title: t('review'), together: true, blocks: [{ kind: 'form', columns, lines: 3 }] },
    matrix: {
      columns: [
        { title: shared('no'), share: 9 },
        { title: shared('requirement') },
        { title: '21 CFR Part 11', share: 22 },
        { title: shared('result'), share: 14 },
      ],
      rows: checks.map(({ no, name, clauses, result }) => [
        no,
        t(`${name}.requirement`),
        clauses.join(', '),
        resultCell(result, lang),
      ]),
    },
    results: checks.map(({ name, title, stopped, steps }) => ({
      title,
      lead: stopped ?? (name === 'credit' ? t('credit.example') : undefined),
      tests: steps.map((step) => ({
        no: step.no,
        test: t(step.id),
        expected: expectedCell(t, step),
        runs: step.at
          ? [
              {
                observed: observedCell(t, step),
                result: step.result,
                performed: { text: step.at.slice(11, 19), note: performer },
              },
            ]
          : [],
      })),
    })),
  };
};

export const qualificationDocument = (
  of: Qualification,
  lang: Locale,
  { file, hash }: { file: string; hash: string },
): PrintedDocument => {
  const t = qualifyMessages(lang);
  return {
    lang,
    kind: t('kind'),
    no: of.no,
    title: `Perennial ${of.version}`,
    status: resultCell(of.result, lang),
    facts: [
      [
        t('tester'),
        {
          text: of.tester.name ?? t('tester.unnamed'),
          note: t('tester.account', { account: of.tester.account }),
        },
      ],
      [t('startedAt'), timeText(of.startedAt)],
      [t('endedAt'), timeText(of.endedAt)],
      [t('address'), of.address],
      [t('host'), of.host],
      [t('vendor'), of.vendor],
    ],
    figures: results.map((result) => ({
      value: String(of.checks.filter((check) => check.result === result).length),
      label: resultCell(result, lang).text,
    })),
    sections: validationSections(recordOf(of, lang), lang),
    proof: {
      title: t('proof'),
      lead: t('proof.lead'),
      hash,
      facts: [
        [t('proof.file'), file],
        ['SHA-256', { text: hash, code: true }],
      ],
    },
    pages: t('pageNumber', { page: '#', pages: '#' }).split('#'),
  };
};
