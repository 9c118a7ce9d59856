/** `--include` and `--exclude`: which tables and sequences a draft takes, and the exclusions that account for the rest. */

import { escapeRegExp } from '../../../text/escape-regexp.ts';
import { standaloneSequences } from '../check/accounting.ts';
import { schemaOfObject } from '../coverage/exclusions.ts';
import type { Exclusion, Plan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';

export type Patterns = { include?: readonly string[]; exclude?: readonly string[] };

/** `source` without what is excluded. `unmatched`: patterns that name nothing, which is probably a typing mistake. */
export type Selection = { source: SchemaInfo; exclude: Exclusion[]; unmatched: string[] };

/** `*` stands for any text and `?` for one character. */
const matcher = (pattern: string): RegExp => {
  const parts = pattern.split(/\*+/).map((part) => part.split('?').map(escapeRegExp).join('.'));
  return new RegExp(`^${parts.join('.*')}$`, 'su');
};

export const selectTables = (
  info: SchemaInfo,
  plan: Pick<Plan, 'source'>,
  { include = [], exclude = [] }: Patterns,
): Selection => {
  const matchers = new Map([...include, ...exclude].map((pattern) => [pattern, matcher(pattern)]));
  const matches = (name: string) => (pattern: string) => matchers.get(pattern)?.test(name) === true;
  const reasonOf = (name: string): string | undefined => {
    const pattern = exclude.find(matches(name));
    if (pattern !== undefined) return `Excluded with --exclude ${pattern}`;
    return include.length === 0 || include.some(matches(name)) ? undefined : 'Not selected with --include';
  };
  const all = [
    ...info.tables.map(({ name, view }) => ({ name, kind: view ? 'views' : 'tables' })),
    ...standaloneSequences(info).map(({ name }) => ({ name, kind: 'sequences' })),
  ].map((one) => ({ ...one, schema: schemaOfObject(plan, one.name), reason: reasonOf(one.name) }));
  const bySchema = Map.groupBy(all, ({ schema }) => schema);
  const exclusions = [...Map.groupBy(all, ({ reason }) => reason)].flatMap(([reason, some]): Exclusion[] => {
    if (reason === undefined) return [];
    const schemas = [...bySchema].flatMap(([schema, held]) =>
      schema !== undefined && held.every((one) => one.reason === reason) ? [schema] : [],
    );
    const rest = some.filter(({ schema }) => schema === undefined || !schemas.includes(schema));
    const named = (kind: string) => rest.filter((one) => one.kind === kind).map(({ name }) => name);
    const lists = Object.entries({ schemas, tables: named('tables'), sequences: named('sequences') });
    const filled = lists.filter(([, names]) => names.length > 0);
    return filled.length === 0 ? [] : [{ reason, ...Object.fromEntries(filled) }];
  });
  const left = new Set(all.flatMap(({ name, reason }) => (reason === undefined ? [] : [name])));
  return {
    source: {
      ...info,
      tables: info.tables.filter(({ name }) => !left.has(name)),
      objects: (info.objects ?? []).filter(({ kind, name }) => kind !== 'sequence' || !left.has(name)),
    },
    exclude: exclusions,
    unmatched: [...matchers.keys()].filter((pattern) => !all.some(({ name }) => matches(name)(pattern))),
  };
};
