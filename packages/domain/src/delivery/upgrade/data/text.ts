/** The sentences of a comparison's evidence. */
import { type Message, msg, type Text } from '@perennial/messages/message';
import type { MayChange } from '../../site-data/rules.ts';
import type { ObjectChange } from '../loss/rules.ts';
import { countsLine, objectLine } from '../loss/text.ts';
import { affectedColumns } from './declared-rows.ts';
import type { TableDifference } from './differences.ts';
import type { DataScope } from './expectation.ts';
import { allNames, declarationKinds, qualified } from './names.ts';
import { type DataReading, databasesIn } from './reading.ts';
import type { TableChecksums } from './schema.ts';
import { hasPrograms } from './stale-names.ts';

const databaseLimits = ({ method, schema, listingError }: TableChecksums): Text[] => {
  const names = schema?.unknown ?? [];
  const hidesOnlyGrants = names.length === 1 && schema?.hiddenTypes.includes('grant');
  return [
    ...(method === 2 ? [] : [msg('comparison.oldMethod')]),
    ...(names.length > 0
      ? [hidesOnlyGrants ? msg('comparison.grantsHidden') : msg('comparison.hidden', { names })]
      : []),
    ...(listingError ? [msg('comparison.listingFailed', { detail: listingError })] : []),
  ];
};

export const limitsOf = (...readings: (DataReading | undefined)[]): Text[] => {
  const all = readings.flatMap((one) => [
    ...[...databasesIn(one).values()].flatMap(databaseLimits),
    ...(one?.limits ?? []),
  ]);
  return [...new Map(all.map((line) => [line.message, line])).values()];
};

export const coverageOf = (
  { data, coverage }: DataScope,
  now: DataReading,
  earlier?: DataReading,
): Text[] => {
  const databases = [...databasesIn(now).values()];
  const tables = databases.flatMap((one) => one.tables).filter(({ isVolatile }) => !isVolatile);
  const rows = tables.reduce((sum, table) => sum + table.rows, 0);
  const count = databases.reduce((sum, { schema }) => sum + (schema?.objects.length ?? 0), 0);
  const read = [...databasesIn(now).keys()].map((name) => name ?? coverage.databases[0] ?? '');
  const names = [
    ...allNames(data?.volatile),
    ...coverage.excludedObjects,
    ...(now.fileScope?.excludedLinks ?? []),
  ];
  return [
    ...limitsOf(earlier, now),
    ...(read.length > 1 ? [msg('comparison.databasesRead', { names: read })] : []),
    ...(read.length > 0 ? [msg('data.tablesRead', { tables: tables.length, rows })] : []),
    ...(count > 0 ? [msg('comparison.objectsRead', { count })] : []),
    ...(databases.some(({ schema }) => hasPrograms(schema)) ? [msg('comparison.programsNotRun')] : []),
    ...(now.files ? [msg('data.filesRead', { files: now.files.total })] : []),
    ...(names.length > 0 ? [msg('data.volatile', { names })] : []),
  ];
};

export const losesRows = ({ kind, before, now, counts }: TableDifference): boolean =>
  kind === 'dropped' || now < before || (counts?.deleted ?? 0) > 0;

/** Tables that lost rows come first. */
export const tableLines = (database: string | undefined, differences: readonly TableDifference[]): Text[] =>
  differences
    .toSorted((a, b) => Number(losesRows(b)) - Number(losesRows(a)))
    .flatMap((one): Text[] => {
      const { kind, before, now, counts } = one;
      const table = qualified(database, one.name);
      if (kind === 'created') return [msg('data.created', { table, now })];
      if (kind === 'dropped') return [msg('data.dropped', { table, before })];
      const columns = affectedColumns(one);
      const lines = columns.length > 0 ? [msg('data.columns', { table, columns })] : [];
      if (kind === 'columns' && !counts?.changed) return lines;
      return [
        counts ? countsLine(table, before, now, counts) : msg('data.rows', { table, before, now }),
        ...lines,
      ];
    });

export const objectLines = (database: string | undefined, changes: readonly ObjectChange[] = []): Text[] =>
  changes.map((one) => objectLine({ ...one, name: qualified(database, one.name) }));

/** One sentence for each kind of change, and for each limit on deletions. */
export const draftLines = (draft: MayChange = {}): Message[] =>
  declarationKinds.flatMap((kind) => {
    const limits = kind === 'rowsDeleted' ? (draft.deletionLimits ?? []) : [];
    const names = (draft[kind] ?? []).filter((name) => !limits.some(({ table }) => table === name));
    return [
      ...limits.map((limit) => msg('comparison.draft.deletionLimit', limit)),
      ...(names.length > 0 ? [msg(`comparison.draft.${kind}`, { names })] : []),
    ];
  });
