import { english } from '@perennial/messages/message';
import { type FileChanges, fileCount, type Loss, type TableLoss } from './rules.ts';

const tableLine = ({ name, before, now, written, columns }: TableLoss): string => {
  const table = columns ? `${name} (${columns.join(', ')})` : name;
  return written === undefined
    ? english('data.lostUncounted', { table, before, now, least: Math.abs(now - before) || Math.min(now, 1) })
    : english('data.lostRows', { table, before, now, written });
};

export const filesLine = (files: FileChanges): string => {
  const { added, changed, removed, paths } = files;
  const more = fileCount(files) > paths.length ? ['…'] : [];
  return english('data.files', { added, changed, removed, paths: [...paths, ...more].join(', ') });
};

/** One sentence for each item, in English. `storedIn` translates them. */
export const lossLines = ({
  tables,
  moreTables,
  files,
  unknown,
  warnings = [],
}: Omit<Loss, 'since' | 'countedAt'>): string[] => [
  ...tables.map(tableLine),
  ...(moreTables ? [english('data.moreTables', { count: moreTables })] : []),
  ...(files && fileCount(files) > 0 ? [filesLine(files)] : []),
  ...unknown,
  ...warnings,
];
