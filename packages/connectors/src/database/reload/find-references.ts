/** Which columns may refer to a table. Many ERPs declare no foreign keys, so mappings and column names count too. */
import type { ForeignKey } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { Reference } from '../delivery/port.ts';

type Column = { name: string; kind: string; isCounter: boolean };

export type TableShape = {
  name: string;
  key: string[];
  uniques: readonly string[][];
  foreignKeys: readonly ForeignKey[];
  columns: readonly Column[];
};

export const referenceName = ({ child, columns }: Reference): string => `${child}.${columns.join('/')}`;

const wordsOf = (name: string): string[] =>
  name
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .toLowerCase()
    .split(/[_ ]+/);

/** For `jsh_material.id`: material, material_id, fk_material, and so on, without separators. */
const namesFor = (parent: TableShape, column: string): Set<string> => {
  const words = wordsOf(parent.name);
  const stems = words
    .map((_, i) => words.slice(i).join(''))
    .flatMap((stem) => [stem, stem.replace(/ies$/, 'y').replace(/s$/, '')]);
  const own = wordsOf(column).join('');
  const endings = parent.key.includes(column) ? ['', 'id', 'code', 'no', own] : [own];
  const names = stems.flatMap((stem) => endings.map((ending) => stem + ending));
  return new Set([...names, ...(stems.some((stem) => own.startsWith(stem)) ? [own] : [])]);
};

const byName = (
  parent: TableShape,
  columns: readonly (Column & { table: string; words: string[] })[],
): Reference[] =>
  [parent.key, ...parent.uniques].flatMap((references) => {
    const key = parent.columns.find(({ name }) => name === references[0]);
    if (!key || references.length > 1) return [];
    const names = namesFor(parent, key.name);
    return columns
      .filter((column) => {
        const { table, name, words } = column;
        if (column.kind !== key.kind || column.isCounter) return false;
        if (table === parent.name)
          return (
            references === parent.key && name !== key.name && (words.includes('parent') || name === 'pid')
          );
        // default_material_id is a reference, but is_material is not.
        const mayHavePrefix = words[0] === 'fk' || words.at(-1) === 'id';
        return words.some((_, i) => (i === 0 || mayHavePrefix) && names.has(words.slice(i).join('')));
      })
      .map(({ table, name }) => ({ child: table, columns: [name], table: parent.name, references }));
  });

/** Returns a function that lists what may refer to a table. `mapped`: references that plans have shown. */
export const findReferences = (tables: readonly TableShape[], mapped: readonly Reference[]) => {
  const declared = tables.flatMap(({ name, foreignKeys }) =>
    foreignKeys.map((key) => ({ ...key, child: name })),
  );
  const columns = tables.flatMap((table) =>
    table.columns.map((column) => ({ ...column, table: table.name, words: wordsOf(column.name) })),
  );
  const existing = new Set(columns.map(({ table, name }) => `${table}.${name}`));
  const known = [...declared, ...mapped.filter((one) => existing.has(referenceName(one)))];
  const taken = new Set(known.map(referenceName));
  return (parent: TableShape): Reference[] => {
    const all = [
      ...byName(parent, columns).filter((one) => !taken.has(referenceName(one))),
      ...known.filter(({ table }) => table === parent.name),
    ];
    return [...new Map(all.map((one) => [referenceName(one), one])).values()];
  };
};
