/** The trace matrix in Excel, with the tables that it refers to. */

import { heading, text } from '@perennial/feature-kit/report/cells';
import { xlsxOf } from '@perennial/feature-kit/report/tables';
import type { Locale } from '@perennial/messages/translate';
import type { Letterhead } from '@perennial/report-layout/page/model';
import { performerText, placeText } from '../messages.ts';
import type { PrintablePack } from '../queries/pack.ts';
import { allTests, deviationNo, type PackRun, type PackTest } from '../rules/pack.ts';
import { signatureText } from './document.ts';
import { findingsOf } from './findings.ts';
import { packFormatter } from './format.ts';
import { deviationNumbers, reasonsText, untestedRows } from './tables.ts';

type Column = [title: string, width: number];

/** Excel's cells hold 32,767 UTF-16 units, so a longer text continues in the rows below. */
const continued = (row: string[]): string[][] => {
  const cells = row.map((cell) => cell.match(/.{1,16000}/gsu) ?? []);
  const length = Math.max(1, ...cells.map((parts) => parts.length));
  return Array.from({ length }, (_, i) => cells.map((parts) => parts[i] ?? ''));
};

const sheetOf = (sheet: string, columns: Column[], rows: string[][]) => ({
  sheet,
  stickyRowsCount: 1,
  columns: columns.map(([, width]) => ({ width })),
  data: [columns.map(([title]) => heading(title)), ...rows.flatMap(continued).map((row) => row.map(text))],
});

export const packWorkbook = (
  of: PrintablePack,
  lang: Locale,
  { nameOf }: Letterhead,
): Promise<Uint8Array<ArrayBuffer>> => {
  const { pack, hash } = of;
  const f = packFormatter(pack, lang);
  const { t, v, list, localized } = f;
  const numbersOf = deviationNumbers(pack);
  const runColumns: Column[] = [
    [v('observed'), 44],
    [t('performer'), 24],
    [`${t('time')} (${f.zone})`, 20],
    [t('place'), 28],
    [t('evidence'), 28],
  ];
  const runCells = (run: PackRun): string[] => [
    localized(run.observed),
    performerText(t, run),
    f.at(run.at),
    placeText(t, run.place),
    list((run.files ?? []).map(({ name, sha256 }) => `${name} ${sha256}`)),
  ];
  const testCells = ({ id, method, expected, result, runs }: PackTest): string[] => {
    const deciding = runs.findLast(({ verdict, isOutdated }) => verdict === result && !isOutdated);
    const first = runs[0]?.verdict ?? 'missing';
    return [
      id,
      localized(method),
      localized(expected),
      v(first),
      v(result),
      list(numbersOf(id)),
      ...(deciding ? runCells(deciding) : []),
    ];
  };
  const matrix = pack.requirements.flatMap((one) => {
    const { key, title, module, risk, result, tests } = one;
    const head = [
      key,
      localized(title),
      nameOf('module', module),
      t(`risk.${risk}`),
      reasonsText(one, f),
      t(`result.${result}`),
    ];
    return tests.length === 0 ? [head] : tests.map((test) => [...head, ...testCells(test)]);
  });
  return xlsxOf([
    sheetOf(
      v('matrix'),
      [
        [v('no'), 16],
        [v('requirement'), 44],
        [t('module'), 14],
        [t('risk'), 9],
        [t('why'), 22],
        [t('requirementResult'), 18],
        [v('test'), 22],
        [t('method'), 36],
        [v('expected'), 36],
        [t('firstResult'), 12],
        [t('lastResult'), 12],
        [t('deviations'), 11],
        ...runColumns,
      ],
      matrix,
    ),
    sheetOf(
      v('results'),
      [[v('test'), 22], [v('result'), 12], ...runColumns, [t('remark'), 30]],
      allTests(pack).flatMap(({ id, runs }) =>
        runs.map((run) => [id, v(run.verdict), ...runCells(run), run.isOutdated ? t('outdated') : '']),
      ),
    ),
    sheetOf(
      v('deviations'),
      [[v('no'), 8], [v('deviation'), 40], [v('result'), 22], [v('outcome'), 50], ...runColumns],
      pack.deviations.map((one, i) => [
        deviationNo(one, i),
        f.deviation(one),
        t(`since.${one.since}`),
        one.outcomes.map(f.note).join(' → '),
        ...runCells(one.run),
      ]),
    ),
    sheetOf(
      v('notTested'),
      [
        [v('item'), 70],
        [v('reason'), 50],
      ],
      untestedRows(pack, f),
    ),
    sheetOf(
      t('conclusion'),
      [
        [t('kind'), 22],
        [pack.no, 110],
      ],
      [
        [t('customer'), pack.customerName],
        [t('site'), pack.siteName],
        [t('version'), `${pack.product} ${pack.protocol.to}`],
        [t('edition', { number: pack.edition }), signatureText(of, f)],
        [t('conclusion'), t(`conclusion.${pack.conclusion}`)],
        ...Object.values(findingsOf(pack, f))
          .flat()
          .map((line) => ['', line]),
        ['SHA-256', hash],
      ],
    ),
  ]);
};
