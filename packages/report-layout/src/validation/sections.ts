/** The layout of a validation record: a site's revalidation pack, or the qualification of Perennial itself. */

import { validationMessages } from '@perennial/messages/quality/validation';
import type { Locale } from '@perennial/messages/translate';
import type { Block, Cell, Column, Rich, Section, TableBlock } from '../page/model.ts';
import { caveat, tableOr } from '../page/sections.ts';

const tones = { passed: 'good', failed: 'bad', inconclusive: 'open', missing: 'open' } as const;
type Result = keyof typeof tones;

export type TestRow = {
  no: string;
  test: Cell;
  expected: Cell;
  /** Oldest first. A test without any is printed as not run. */
  runs: { observed: Cell; result: Result; performed: Cell }[];
};

export type ValidationRecord = {
  use: Block[];
  /** Its own sections, such as the change and its risk. They follow the intended use. */
  context?: Section[];
  installed: [item: Cell, value: Cell, basis: Cell][];
  deviations: { no: string; what: Cell; outcome: Cell | undefined }[];
  notTested: [what: Cell, reason: Cell][];
  /** What no such record covers, as sentences. */
  limits: string[];
  signatures: Section;
  matrix: Pick<TableBlock, 'columns' | 'rows'>;
  results: { title: string; lead?: string | undefined; tests: TestRow[] }[];
};

export const resultCell = (result: Result, lang: Locale): Rich => ({
  text: validationMessages(lang)(result),
  tone: tones[result],
});

const resultsTable = (tests: readonly TestRow[], lang: Locale): Block => {
  const t = validationMessages(lang);
  const columns: Column[] = [
    { title: t('no'), share: 12 },
    { title: t('test'), share: 17, primary: true },
    { title: t('expected'), share: 17 },
    { title: t('observed'), share: 22 },
    { title: t('result'), share: 15 },
    { title: t('performed'), share: 17 },
  ];
  const rowsOf = ({ no, test, expected, runs }: TestRow): Cell[][] =>
    runs.length === 0
      ? [[no, test, expected, t('notObserved'), resultCell('missing', lang), '–']]
      : runs.map(({ observed, result, performed }, count) => [
          ...(count === 0 ? [no, test, expected] : [no, t('repeat', { count }), '']),
          observed,
          resultCell(result, lang),
          performed,
        ]);
  return tableOr(t('noResults'), { columns, rows: tests.flatMap(rowsOf) });
};

/** What a signer must weigh comes first, and the proof follows in the appendix. */
export const validationSections = (of: ValidationRecord, lang: Locale): Section[] => {
  const t = validationMessages(lang);
  const installed: Block = {
    kind: 'table',
    columns: [{ title: t('item'), share: 26 }, { title: t('value'), share: 42 }, { title: t('basis') }],
    rows: of.installed,
  };
  const deviations = tableOr(t('noDeviations'), {
    columns: [{ title: t('no'), share: 8 }, { title: t('deviation'), share: 50 }, { title: t('outcome') }],
    rows: of.deviations.map(({ no, what, outcome }) => [no, what, outcome ?? caveat(t('noOutcome'))]),
  });
  const notTested: Block = {
    kind: 'table',
    columns: [{ title: t('item'), share: 58 }, { title: t('reason') }],
    rows: of.notTested,
  };
  return [
    { title: t('use'), blocks: of.use },
    ...(of.context ?? []),
    { title: t('installed'), blocks: [installed] },
    { title: t('deviations'), blocks: [deviations] },
    {
      title: t('notTested'),
      blocks: [
        ...(of.notTested.length > 0 ? [notTested] : []),
        ...of.limits.map((text): Block => ({ kind: 'text', text })),
      ],
    },
    of.signatures,
    { title: t('matrix'), appendix: true, blocks: [{ kind: 'table', ...of.matrix }] },
    ...of.results.map(
      ({ title, lead, tests }): Section => ({
        title,
        lead,
        appendix: true,
        blocks: [resultsTable(tests, lang)],
      }),
    ),
  ];
};
