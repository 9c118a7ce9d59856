import type { DataNames, DeletionLimit, MayChange } from '../../site-data/rules.ts';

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

export const declarationKinds = [
  'tables',
  'columns',
  'files',
  'rowsAdded',
  'rowsChanged',
  'rowsDeleted',
  'rowsReplaced',
  'definitions',
  'objects',
] as const;

/** A site's databases may each have given a table a limit. */
const widest = (limits: DeletionLimit[]): DeletionLimit[] =>
  [...Map.groupBy(limits, ({ table }) => table)].map(([table, all]) => ({
    table,
    rows: Math.max(...all.map(({ rows }) => rows)),
    percent: Math.max(...all.map(({ percent }) => percent)),
  }));

/** Signatures cover a hash of the result, so a list that none of `all` has is not added to the first three. */
export const mergeNames = (...all: (MayChange | undefined)[]): MayChange => {
  const merged: MayChange = { tables: [], columns: [], files: [] };
  for (const kind of declarationKinds)
    if (all.some((one) => one?.[kind]))
      merged[kind] = [...new Set(all.flatMap((one) => one?.[kind] ?? []))].sort();
  const limits = all.flatMap((one) => one?.deletionLimits ?? []);
  if (limits.length > 0) merged.deletionLimits = widest(limits);
  return merged;
};

export const allNames = (names: MayChange = {}): string[] =>
  declarationKinds.flatMap((kind) => names[kind] ?? []);

export const qualified = (database: string | undefined, name: string): string =>
  database === undefined ? name : `${database}/${name}`;

/** Adds the plain form of each name that is limited to `database`. */
export const namesIn = (names: MayChange | undefined, database: string | undefined): MayChange => {
  if (database === undefined) return names ?? {};
  const local: MayChange = { ...names };
  for (const kind of declarationKinds.filter((one) => one !== 'files')) {
    const form = kind === 'objects' || kind === 'definitions' ? /^(\S+ )([^/]+)\/(.+)$/ : /^()([^/]+)\/(.+)$/;
    local[kind] &&= local[kind].flatMap((pattern) => {
      const [, type, scope, name] = form.exec(pattern) ?? [];
      return scope && matches(scope, database) ? [pattern, `${type}${name}`] : pattern;
    });
  }
  return local;
};
