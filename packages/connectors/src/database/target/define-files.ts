/** The definition of a target for files, whose types and keys are inferred from all of their rows. */
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { columnAllocator, nameAllocator, sqlName } from '@perennial/domain/delivery/migration/target/names';
import type {
  Note,
  SchemaDefinition,
  TableDefinition,
} from '@perennial/domain/delivery/migration/target/rules';
import type { SourcePort } from '../ports.ts';

/** `migrate init` is interactive. Files that are not read to their end by then get text columns and no key. */
const totalMs = 10_000;
/** Bounds the memory of the check for uniqueness. */
const maxKeys = 1_000_000;

const isDay = (text: string): boolean => {
  const day = text.slice(0, 10);
  return day >= '0001' && !Number.isNaN(Date.parse(day)) && new Date(day).toISOString().startsWith(day);
};

/** Only forms that PostgreSQL prints back unchanged: a leading zero, or 18 digits as in an ID number, make a code. */
export const exactTypes: readonly [string, (text: string) => boolean][] = [
  ['bigint', (text) => /^(0|-?[1-9]\d{0,14})$/.test(text)],
  ['numeric', (text) => /^(?!-0(\.0+)?$)-?(0|[1-9]\d{0,14})(\.\d{1,30})?$/.test(text)],
  ['date', (text) => /^\d{4}-\d\d-\d\d$/.test(text) && isDay(text)],
  ['timestamp', (text) => /^\d{4}-\d\d-\d\d ([01]\d|2[0-3])(:[0-5]\d){2}$/.test(text) && isDay(text)],
];

type Inferred = { types: string[]; hasKey: boolean };

const infer = async (
  source: SourcePort,
  { name, columns }: TableInfo,
  until: number,
): Promise<Inferred | undefined> => {
  const candidates: (typeof exactTypes | undefined)[] = [];
  let keys: Set<string> | undefined = new Set();
  const spec = { table: name, columns: columns.map((column) => column.name), key: [] };
  for await (const batch of source.read(spec, {}, new AbortController().signal)) {
    if (Date.now() > until) return undefined;
    batch.each((row, index) => {
      if (batch.fault?.(index)) return;
      for (const [i, field] of row.entries())
        if (field !== null && candidates[i]?.length !== 0)
          candidates[i] = (candidates[i] ?? exactTypes).filter(
            ([, fits]) => typeof field === 'string' && fits(field),
          );
      const [first] = row;
      const isKey = typeof first === 'string' && first !== '' && first.length <= 100;
      keys = isKey && keys?.has(first) === false && keys.size < maxKeys ? keys.add(first) : undefined;
    });
  }
  const found = columns.map((_, i) => candidates[i]?.[0]?.[0] ?? 'text');
  // Amounts and times that happen to differ identify nothing.
  return { types: found, hasKey: (keys?.size ?? 0) > 0 && /^(bigint|text)$/.test(found[0] ?? '') };
};

export const defineFiles = async (
  source: SourcePort,
  files: readonly TableInfo[],
): Promise<SchemaDefinition> => {
  const until = Date.now() + totalMs;
  const allocate = nameAllocator();
  const notes: Note[] = [];
  const tables: TableDefinition[] = [];
  for (const file of files) {
    const inferred = await infer(source, file, until);
    // In a plan, a dot separates the schema from the table.
    const name = allocate(file.name.replaceAll('.', '_'));
    const allocateColumn = columnAllocator();
    const columns = file.columns.map((column, i) => ({
      source: column.name,
      name: allocateColumn(column.name),
      type: inferred?.types[i] ?? 'text',
      notNull: false,
    }));
    if (inferred) notes.push({ kind: 'inferred', object: file.name });
    if (name !== file.name) notes.push({ kind: 'renamed', object: `${file.name} → ${name}` });
    for (const column of columns)
      if (column.name !== column.source)
        notes.push({ kind: 'renamed', object: `${file.name}.${column.source} → ${column.name}` });
    const key = inferred?.hasKey ? `PRIMARY KEY (${sqlName(columns[0]?.name ?? '')})` : undefined;
    tables.push({
      source: file.name,
      name,
      sql: sqlName(name),
      columns,
      key,
      checks: [],
      setup: [],
      indexes: [],
      foreignKeys: [],
      atCutover: [],
    });
  }
  return { prelude: [], tables, notes };
};
