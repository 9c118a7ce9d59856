/** The verdict on a site's data. Its evidence always says what was read, and what was not. */
import { asEvidence, msg, multiline, type Text } from '@perennial/messages/message';
import type { DataNames, SiteData } from '../../site-data/rules.ts';
import { fileCount } from '../loss/rules.ts';
import { filesLine } from '../loss/text.ts';
import type { Comparison } from '../site/rules.ts';
import { declarationOf, type TableDifference, undeclared } from './differences.ts';
import { allNames } from './names.ts';
import type { DataChanges, DataReading } from './reading.ts';

export const coverageOf = ({ tables: read, files }: DataReading, data: SiteData | undefined): Text[] => {
  const rows = read?.tables.reduce((sum, table) => sum + table.rows, 0) ?? 0;
  const names = allNames(data?.volatile);
  return [
    ...(read ? [msg('data.tablesRead', { tables: read.tables.length, rows })] : []),
    ...(files ? [msg('data.filesRead', { files: files.total })] : []),
    ...(names.length > 0 ? [msg('data.volatile', { names })] : []),
  ];
};

const differenceLine = ({ kind, name: table, before, now, columns }: TableDifference): Text => {
  switch (kind) {
    case 'created':
      return msg('data.created', { table, now });
    case 'dropped':
      return msg('data.dropped', { table, before });
    case 'rows':
      return msg('data.rows', { table, before, now });
    case 'columns':
      return msg('data.columns', { table, columns });
  }
};

/** `restore`: nothing may differ. `draft`: a rehearsal, whose differences become the declaration. */
export type Expectation = {
  kind: 'restore' | 'declared' | 'draft';
  declared: DataNames;
  data: SiteData | undefined;
};

const headings = {
  restore: 'data.notRestored',
  declared: 'data.undeclared',
  draft: 'data.rehearsed',
} as const;

export const evaluateData = (
  now: DataReading,
  changes: DataChanges,
  { kind, declared, data }: Expectation,
): Comparison => {
  const { tables, files, failures, gaps } = changes;
  const differences = [
    ...undeclared(tables, declared).map(differenceLine),
    ...(files && fileCount(files) > 0 ? [filesLine(files)] : []),
  ];
  const result = (verdict: Comparison['verdict'], ...lines: Text[]): Comparison => ({
    verdict,
    ...asEvidence(multiline([...lines, ...failures, ...gaps, ...coverageOf(now, data)])),
  });
  if (differences.length > 0 && kind !== 'draft')
    return result('failed', msg(headings[kind]), ...differences);
  const lacksConnection = gaps.some(({ message }) => message === msg('data.noConnection').message);
  if (failures.length > 0 || lacksConnection) return result('inconclusive');
  if (differences.length > 0) return result('passed', msg(headings[kind]), ...differences);
  const count = tables.length + (files?.declared ?? 0);
  if (count > 0) return result('passed', msg('data.asDeclared', { count }));
  return result('passed', msg(kind === 'restore' ? 'data.equal' : 'data.unchanged'));
};

export const draftOf = ({ tables, files }: DataChanges, { declared, data }: Expectation): DataNames => ({
  ...declarationOf(undeclared(tables, declared)),
  files: files && fileCount(files) > files.paths.length ? data?.folders : files?.paths,
});
