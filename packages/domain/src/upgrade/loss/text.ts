import { messagesFor, msg, type Text, textsOf } from '@perennial/messages/message';
import { type FileChanges, fileCount, type Loss, type TableLoss } from './rules.ts';

const tableLine = ({ name, before, now, written, columns }: TableLoss): Text => {
  const table = columns ? `${name} (${columns.join(', ')})` : name;
  return written === undefined
    ? msg('data.lostUncounted', { table, before, now, least: Math.abs(now - before) || Math.min(now, 1) })
    : msg('data.lostRows', { table, before, now, written });
};

export const filesLine = (files: FileChanges): Text => {
  const { added, changed, removed, paths } = files;
  const more = fileCount(files) > paths.length ? ['…'] : [];
  return msg('data.files', { added, changed, removed, paths: [...paths, ...more].join(', ') });
};

/** One sentence for each item. */
export const lossLines = ({
  tables,
  moreTables,
  files,
  unknown,
  warnings = [],
  messages,
}: Omit<Loss, 'since' | 'countedAt'>): Text[] => [
  ...tables.map(tableLine),
  ...(moreTables ? [msg('data.moreTables', { count: moreTables })] : []),
  ...(files && fileCount(files) > 0 ? [filesLine(files)] : []),
  ...textsOf([...unknown, ...warnings], messages),
];

/** Puts `texts` at the start of one of the loss's lists. */
export const withLines = (loss: Loss, list: 'unknown' | 'warnings', texts: readonly Text[]): Loss => ({
  ...loss,
  [list]: [...texts.map(({ message }) => message), ...(loss[list] ?? [])],
  ...messagesFor([...texts, ...(loss.messages ?? [])]),
});
