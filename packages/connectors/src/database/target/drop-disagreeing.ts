/** Removes from a drafted schema the expressions for which the target computes other results than the source. */
import type { ExpressionDifference } from '@perennial/domain/delivery/migration/check/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { fitName, sqlName } from '@perennial/domain/delivery/migration/target/names';
import { renderTarget } from '@perennial/domain/delivery/migration/target/render';
import type {
  Note,
  SchemaDefinition,
  TableDefinition,
} from '@perennial/domain/delivery/migration/target/rules';
import type pg from 'pg';
import { type ComparedSource, withComparer } from '../expressions/comparer.ts';
import type { MappedTable } from '../expressions/pairs.ts';
import { visitPlanned } from './preview.ts';

/** Returns the note for what was removed, if anything. */
const remove = (table: TableDefinition, { kind, name }: ExpressionDifference): Note | undefined => {
  const object = `${table.name}.${name}`;
  if (kind === 'check') {
    const at = table.checks.findIndex((check) => check.startsWith(`CONSTRAINT ${sqlName(fitName(name))} `));
    if (at === -1) return undefined;
    table.checks.splice(at, 1);
    return { kind: 'omitted', object: `${object} (CHECK)` };
  }
  const column = table.columns.find((one) => one.name === name);
  if (column?.[kind] === undefined) return undefined;
  column[kind] = undefined;
  // The application never writes this column.
  if (kind === 'generated') column.notNull = false;
  return { kind: kind === 'default' ? 'noDefault' : 'plainColumn', object };
};

const mappedTables = ({ tables }: SchemaDefinition, source: SchemaInfo, target: SchemaInfo): MappedTable[] =>
  tables.flatMap(({ source: origin, name, columns }): MappedTable[] => {
    const from = source.tables.find((table) => table.name === origin);
    const to = target.tables.find((table) => table.name === name);
    if (!from || !to) return [];
    const copied = columns.map((column) => ({
      to: column.name,
      value: { from: column.source },
      rules: /^(date|timestamp)/.test(column.type)
        ? [{ id: 'zero-date', action: 'fix', fix: 'null-if-zero-date' } as const]
        : [],
    }));
    return [{ plan: { name, from: from.name, to: name, columns: copied }, from, to }];
  });

/** Returns whether `definition` was changed. A translation that cannot be tested goes too; a verbatim copy stays. */
export const dropDisagreeing = (
  definition: SchemaDefinition,
  source: ComparedSource & { info: SchemaInfo },
  { client, schema, info }: { client: pg.Client; schema: string; info: SchemaInfo },
): Promise<boolean> =>
  withComparer(source, async ({ hasExpressions, compare }) => {
    const tables = mappedTables(definition, source.info, info).filter(({ from }) =>
      hasExpressions(from.name),
    );
    if (tables.length === 0) return false;
    const differences: ExpressionDifference[] = [];
    await visitPlanned(client, schema, renderTarget(definition), async (names) => {
      for await (const found of compare(
        client,
        schema,
        tables.filter(({ to }) => names.includes(to.name)),
      ))
        differences.push(...found);
      return true;
    });
    const before = definition.notes.length;
    for (const difference of differences) {
      if (difference.outcome === 'untested' && source.settings.kind === 'postgres') continue;
      if (difference.outcome === 'added') continue;
      const table = definition.tables.find(({ name }) => name === difference.table);
      const note = table && remove(table, difference);
      if (note) definition.notes.push(note);
      if (note && difference.outcome === 'differs')
        definition.notes.push({ kind: 'disagrees', object: note.object });
    }
    return definition.notes.length > before;
  });
