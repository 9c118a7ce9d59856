/** Compares two uploaded results as a measured invariant is compared: in any order, and counting duplicates. */
import { rowDigest } from '@perennial/connectors/probe/digest';
import {
  evaluateWholeResult,
  wholeValue,
  without,
} from '@perennial/domain/delivery/upgrade/health/invariant';
import type { HealthResult } from '@perennial/domain/delivery/upgrade/health/rules';
import type { ResultDigest } from '@perennial/domain/prevention/probe/rules';
import { shorten } from '@perennial/domain/text/rules';
import {
  asEvidence,
  type Coded,
  evidenceIn,
  msg,
  multiline,
  sentences,
  type Text,
  toField,
  withoutCode,
} from '@perennial/messages/message';
import { couldBeHeader, sameHeader } from './header.ts';
import { normalize, type Pair } from './normalize.ts';
import type { ResultRows } from './read.ts';
import type { ResultTable, Row } from './table.ts';
import {
  asExcelNumber,
  canonical,
  isAbsent,
  isNumberOrDate,
  withoutLocale,
  withSortedDate,
} from './values.ts';

const linesOf = (rows: readonly Row[]): string[] => rows.map((row) => JSON.stringify(row));
const shown = (row: Row): string => shorten(JSON.stringify(row), 200);
const sameLines = (one: readonly string[], other: readonly string[]): boolean =>
  one.length === other.length && without(one, other).length === 0;

const measured = ({ rows }: ResultTable): { value: string; text: string; digest: ResultDigest } => {
  const sum = rowDigest();
  for (const row of rows) sum.add([...row]);
  const text = linesOf(rows).join('\n');
  const digest = { ...sum.end(), text };
  const single = rows.length === 1 && rows[0]?.length === 1 ? rows[0][0] : undefined;
  return { value: wholeValue(digest, single), text, digest };
};

/** An unquoted separator only lengthens a row. After an unquoted line break, no outer column is all numbers any more. */
const hasBrokenRows = ({ header, rows }: ResultTable): boolean => {
  const widths = new Set(rows.map(({ length }) => length));
  if ([...widths].some((width) => width < (header?.length ?? 0))) return true;
  const outer = [0, -1].map((i) => rows.map((row) => row.at(i) ?? '').filter((cell) => !isAbsent(cell)));
  const numeric = outer.filter((cells) => cells.some(isNumberOrDate));
  const isMixed = numeric.length > 0 && !numeric.some((cells) => cells.every(isNumberOrDate));
  return widths.size > 1 && (widths.has(1) || isMixed);
};

/** Why equal rows may still hide a change. */
const doubtOfEqual = ([before, after]: Pair): Text | undefined => {
  if (before.header && after.header && !sameHeader(before.header, after.header))
    return msg('resultFile.headersDiffer', { before: shown(before.header), after: shown(after.header) });
  return hasBrokenRows(before) && JSON.stringify(before.rows) !== JSON.stringify(after.rows)
    ? msg('resultFile.brokenLines')
    : undefined;
};

/** Without anything that an export might change. Too coarse for a pass. */
const differInNotation = ([before, after]: Pair): boolean => {
  const [then, now] = [linesOf(before.rows), linesOf(after.rows)];
  const [gone = [], added = []] = [without(then, now), without(now, then)].map((lines) =>
    lines.map((line): Row => JSON.parse(line)),
  );
  const throughExcel = before.hasNumericCells || after.hasNumericCells;
  const isRegional = [...gone, ...added].some((row) => row.some((cell) => withoutLocale(cell) !== cell));
  const rough = (row: Row): string =>
    row
      .flatMap((cell) => canonical(withoutLocale(cell)).split(/[\s,;|"]+/))
      .filter(Boolean)
      .map((word) => canonical(throughExcel ? asExcelNumber(word) : word))
      .map((word) => (isRegional ? withSortedDate(word) : word))
      .join(' ');
  return sameLines(gone.map(rough).filter(Boolean), added.map(rough).filter(Boolean));
};

/** As when the result of another query was uploaded. */
const haveOtherColumns = ([before, after]: Pair): boolean => {
  if (before.header && after.header) return !sameHeader(before.header, after.header);
  const widths = new Set(before.rows.map(({ length }) => length));
  return widths.size > 0 && after.rows.length > 0 && !after.rows.some(({ length }) => widths.has(length));
};

const extraFirstRow = ({ header, rows }: ResultTable, other: ResultTable): Row | undefined => {
  const [first, ...rest] = rows;
  return !header && first && couldBeHeader(first) && sameLines(linesOf(rest), linesOf(other.rows))
    ? first
    : undefined;
};

/** Why different rows may not be a change. */
const doubtOfDifferent = ([before, after]: Pair): Text | undefined => {
  const row = extraFirstRow(before, after) ?? extraFirstRow(after, before);
  if (row) return msg('resultFile.firstRow', { row: shown(row) });
  if (differInNotation([before, after])) return msg('resultFile.notation');
  return haveOtherColumns([before, after]) ? msg('resultFile.otherColumns') : undefined;
};

const notesOf = (pair: Pair): Text[] => {
  const [header, second] = pair.flatMap((table) => (table.header ? [table.header] : []));
  const notes = new Map(pair.flatMap((table) => table.notes).map((note) => [note.message, note]));
  return [
    ...(header && !second ? [msg('resultFile.oneHeader', { row: shown(header) })] : []),
    ...notes.values(),
  ];
};

/** `summary` is set where the evidence lists rows, which must stay out of workflow history. */
export const compareResults = (
  id: string,
  before: ResultRows,
  after: ResultRows,
): HealthResult & Partial<Coded<'summary'>> => {
  const pair = normalize([before, after]);
  const result = evaluateWholeResult({ id }, measured(pair[0]), { ...measured(pair[1]), evidence: '' });
  const isEqual = result.verdict === 'passed';
  const doubt = isEqual ? doubtOfEqual(pair) : doubtOfDifferent(pair);
  if (!doubt)
    return {
      ...withoutCode('evidence', result),
      ...asEvidence(multiline([evidenceIn(result), ...notesOf(pair)])),
    };
  const remedy = msg('resultFile.saveAlike', { name: before.name });
  return {
    id,
    verdict: 'inconclusive',
    ...asEvidence(multiline([doubt, remedy, ...(isEqual ? [] : [evidenceIn(result)])])),
    ...toField('summary', sentences(msg('resultFile.unclear'), remedy)),
  };
};
