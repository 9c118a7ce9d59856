import { qualifyMessages } from '@perennial/messages/qualify';
import type { Locale } from '@perennial/messages/translate';
import type { Block, PrintedDocument, Rich, Section, Tone } from '@perennial/report-layout/page/model';
import { type CheckResult, type Qualification, type Result, results } from './protocol.ts';

type Translate = ReturnType<typeof qualifyMessages>;

const tones: Record<Result, Tone> = { passed: 'good', failed: 'bad', inconclusive: 'open' };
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

const resultCell = (t: Translate, result: Result): Rich => ({ text: t(result), tone: tones[result] });

const valueCell = (t: Translate, value: string | null, note?: string): Rich => {
  if (value === null) return { text: t('notObserved'), note };
  if (/^4\d\d (?!ms$)/.test(value)) return { text: t('refused'), note: value };
  const name = namedValues.find((one) => one === value);
  return { text: name ? t(`value.${name}`) : value, note };
};

const timeText = (iso: string): string => `${iso.slice(0, 19).replace('T', ' ')} (UTC${iso.slice(-6)})`;

const summary = (t: Translate, checks: readonly CheckResult[]): Section => ({
  title: t('summary'),
  lead: t('purpose'),
  blocks: [
    {
      kind: 'table',
      columns: [
        { title: t('no'), share: 9 },
        { title: t('requirement') },
        { title: '21 CFR Part 11', share: 22 },
        { title: t('result'), share: 14 },
      ],
      rows: checks.map(({ no, name, clauses, result }) => [
        no,
        t(`${name}.requirement`),
        clauses.join(', '),
        resultCell(t, result),
      ]),
    },
  ],
});

const checkSection = (t: Translate, { no, name, steps, error }: CheckResult): Section => ({
  title: `${t(name)} (${no})`,
  appendix: true,
  lead: error === undefined ? undefined : t('stopped', { reason: error }),
  together: true,
  blocks: [
    {
      kind: 'table',
      columns: [
        { title: t('no'), share: 10 },
        { title: t('step') },
        { title: t('expected'), share: 20 },
        { title: t('observed'), share: 27 },
        { title: t('result'), share: 13 },
      ],
      rows: steps.map(({ id, expected, observed, evidence, result }, index) => [
        `${no}.${index + 1}`,
        t(id),
        valueCell(t, expected),
        // The details of a healthy component are English prose, and stay in the JSON file.
        valueCell(t, observed, observed === 'ok' ? undefined : evidence),
        resultCell(t, result),
      ]),
    },
  ],
});

export const qualificationDocument = (
  of: Qualification,
  lang: Locale,
  { file, hash }: { file: string; hash: string },
): PrintedDocument => {
  const t = qualifyMessages(lang);
  const signOff: Block = {
    kind: 'form',
    columns: [t('review.role'), t('review.name'), t('review.signature'), t('review.date')],
    lines: 3,
  };
  return {
    lang,
    kind: t('kind'),
    no: of.no,
    title: `Perennial ${of.version}`,
    status: resultCell(t, of.result),
    facts: [
      [t('startedAt'), timeText(of.startedAt)],
      [t('endedAt'), timeText(of.endedAt)],
      [t('address'), of.address],
      [t('host'), of.host],
      [t('storeFormat'), String(of.storeFormat)],
      [t('vendor'), of.vendor],
    ],
    figures: results.map((result) => ({
      value: String(of.checks.filter((check) => check.result === result).length),
      label: t(result),
    })),
    sections: [
      summary(t, of.checks),
      {
        title: t('limits'),
        together: true,
        blocks: [{ kind: 'markdown', text: limits.map((limit) => `- ${t(`limits.${limit}`)}`).join('\n') }],
      },
      ...of.checks.map((check) => checkSection(t, check)),
      { title: t('review'), together: true, blocks: [signOff] },
    ],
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
