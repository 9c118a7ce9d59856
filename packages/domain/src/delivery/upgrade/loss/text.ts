import { messagesFor, msg, sentences, type Text, textsOf } from '@perennial/messages/message';
import {
  type ChangedRows,
  type FileChanges,
  fileCount,
  type Loss,
  type ObjectChange,
  type TableLoss,
} from './rules.ts';

export const countsLine = (
  table: string,
  before: number,
  now: number,
  { added, changed, deleted, atLeast }: ChangedRows,
): Text =>
  msg(atLeast ? 'comparison.rowsAtLeast' : 'comparison.rows', {
    table,
    before,
    now,
    added,
    changed,
    deleted,
  });

export const objectLine = ({ type, name, change }: ObjectChange): Text =>
  msg(`comparison.${change}`, { object: msg('comparison.object', { type, name }) });

const rowsLine = ({ name, before, now, written, counts, columns }: TableLoss): Text => {
  const table = columns ? `${name} (${columns.join(', ')})` : name;
  if (counts && !(counts.atLeast && written)) return countsLine(table, before, now, counts);
  return written === undefined
    ? msg('data.lostUncounted', { table, before, now, least: Math.abs(now - before) || Math.min(now, 1) })
    : msg('data.lostRows', { table, before, now, written });
};

const tableLine = (loss: TableLoss): Text => {
  const { name: table, filled: columns, counts, now } = loss;
  if (!columns) return rowsLine(loss);
  const values = msg('comparison.filled', { table, columns, now });
  return counts && counts.added + counts.changed + counts.deleted === 0
    ? values
    : sentences(rowsLine(loss), values);
};

export const keptLines = (files: FileChanges | undefined): Text[] => {
  if (!files?.kept) return [];
  const { count, paths } = files.kept;
  return [msg('comparison.kept', { count, names: count > paths.length ? [...paths, '…'] : paths })];
};

export const fileLines = (files: FileChanges): Text[] => {
  const { added, changed, removed, paths, relinked } = files;
  const more = fileCount(files) > paths.length ? ['…'] : [];
  return [
    msg('data.files', { added, changed, removed, paths: [...paths, ...more].join(', ') }),
    ...(relinked ? [msg('comparison.relinked', { names: relinked })] : []),
  ];
};

/** One sentence for each item. */
export const lossLines = ({
  tables,
  moreTables,
  objects = [],
  moreObjects,
  volatile = [],
  files,
  unknown,
  warnings = [],
  messages,
}: Omit<Loss, 'since' | 'countedAt'>): Text[] => [
  ...tables.map((one) =>
    one.columns
      ? sentences(tableLine(one), msg('comparison.onlyColumns', { columns: one.columns }))
      : tableLine(one),
  ),
  ...(moreTables ? [msg('data.moreTables', { count: moreTables })] : []),
  ...objects.map(objectLine),
  ...(moreObjects ? [msg('comparison.moreObjects', { count: moreObjects })] : []),
  ...volatile.map((one) => sentences(tableLine(one), msg('comparison.volatileLost'))),
  ...(files && fileCount(files) > 0 ? fileLines(files) : []),
  ...keptLines(files),
  ...textsOf([...unknown, ...warnings], messages),
];

/** Puts `texts` at the start of one of the loss's lists. */
export const withLines = (loss: Loss, list: 'unknown' | 'warnings', texts: readonly Text[]): Loss => ({
  ...loss,
  [list]: [...texts.map(({ message }) => message), ...(loss[list] ?? [])],
  ...messagesFor([...texts, ...(loss.messages ?? [])]),
});
