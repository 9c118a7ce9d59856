import type { DataNames } from '../../site-data/rules.ts';

/** `*` matches any text. No regular expression, so no pattern can be slow. */
export const matches = (pattern: string, name: string): boolean => {
  const [first = '', ...middle] = pattern.split('*');
  const last = middle.pop();
  if (last === undefined) return name === first;
  if (!name.startsWith(first)) return false;
  let at = first.length;
  for (const part of middle) {
    const found = name.indexOf(part, at);
    if (found === -1) return false;
    at = found + part.length;
  }
  return name.slice(at).endsWith(last);
};

/** `column` is matched as `table.column`. A table of the schema `public` may be named with or without it. */
export const isNamed = (names: DataNames | undefined, table: string, column?: string): boolean => {
  const suffix = column === undefined ? '' : `.${column}`;
  const patterns = (column === undefined ? names?.tables : names?.columns) ?? [];
  return patterns.some(
    (pattern) =>
      matches(pattern, `${table}${suffix}`) ||
      (pattern.startsWith('public.') && !table.includes('.') && matches(pattern, `public.${table}${suffix}`)),
  );
};

export const mergeNames = (...all: (DataNames | undefined)[]): Required<DataNames> => {
  const merged = (kind: keyof DataNames): string[] =>
    [...new Set(all.flatMap((one) => one?.[kind] ?? []))].sort();
  return { tables: merged('tables'), columns: merged('columns'), files: merged('files') };
};

export const allNames = ({ tables = [], columns = [], files = [] }: DataNames = {}): string[] => [
  ...tables,
  ...columns,
  ...files,
];
