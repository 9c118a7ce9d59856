/** Queries over the rows that a run has loaded into the mirror. */
import type pg from 'pg';
import { ownRows } from '../mapping/ownership.ts';
import type { Shared } from '../ports.ts';
import { copyOut } from '../postgres/copy-text/copy-out.ts';
import { ident, qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { copyDelivered, keySql, replacedSchema, rowText } from './mirror.ts';
import type { Batch, DeliveredPart, MirrorTable } from './port.ts';

/** One entry's rows in one table. */
export type Staged = {
  schema: string;
  table: MirrorTable;
  shared: Shared | undefined;
  /** The columns that the plan writes. */
  mapped: string[];
  /** Those of them by which a row is recognised in another load. */
  identity: string[];
  /** Whether a row keeps the unmapped id that it had in a replaced load. */
  replaces: boolean;
};

const ownSql = ({ schema, table, shared }: Staged): string =>
  `${qualified(schema, table.name)} t WHERE ${ownRows(shared)}`;

/** Joins the loaded rows `t` with the replaced ones `o`. Equal rows of a table without a key are paired one to one. */
const pairedSql = (staged: Staged): string => {
  const identity = rowText('t', staged.identity);
  const numbered = (from: string): string =>
    `(SELECT t.*, ${identity} AS perennial_key, row_number() OVER (PARTITION BY ${identity} ORDER BY t.ctid) AS perennial_copy FROM ${from})`;
  return `${numbered(ownSql(staged))} t LEFT JOIN ${numbered(`${qualified(replacedSchema, staged.table.name)} t`)} o USING (perennial_key, perennial_copy)`;
};

export const deliveredColumns = ({
  table: { key, counter },
  mapped,
}: Pick<Staged, 'table' | 'mapped'>): string[] => [
  ...new Set([...key, ...(counter ? [counter.column] : []), ...mapped]),
];

/** A column of the row `t`, as a batch has it. */
export const deliveredField = ({ columns }: MirrorTable, name: string): string => {
  const [value, kind] = [`t.${ident(name)}`, columns.find((column) => column.name === name)?.kind];
  if (kind === 'bytes') return `encode(${value}, 'hex')`;
  if (kind === 'boolean') return `${value}::int`;
  return kind === 'timestamptz' ? `${value} AT TIME ZONE 'UTC'` : value;
};

export const keyIn = (alias: string, key: readonly string[]): string =>
  key.map((name) => `${alias}.${ident(name)}`).join(', ');

/** A live mirror may have changed since an interrupted delivery, so that continues after its last key. */
export type Resume = { skip: number } | { after: string | undefined };

const selectSql = (staged: Staged, resume: Resume): string => {
  const { table, mapped, replaces } = staged;
  const counter = table.counter?.column;
  const keptId =
    replaces && counter && table.key.length > 0 && !mapped.includes(counter) ? counter : undefined;
  const fields = deliveredColumns(staged).map((name) =>
    name === keptId ? `coalesce(o.${ident(name)}, t.${ident(name)})` : deliveredField(table, name),
  );
  const order = `ORDER BY ${table.key.map((_, i) => i + 1).join(', ') || 't.ctid'}`;
  const select = `SELECT ${fields.join(', ')} FROM ${keptId ? pairedSql(staged) : ownSql(staged)}`;
  if ('skip' in resume) return `${select} ${order} OFFSET ${resume.skip}`;
  const rest =
    resume.after === undefined ? 'true' : `(${keyIn('t', table.key)}) > (${keySql(table, resume.after)})`;
  return `${select} AND ${rest} ${order}`;
};

/** Uses a session of its own, because a COPY that is left early makes it unusable. */
export async function* readStaged(
  connect: () => Promise<pg.Client>,
  staged: Staged,
  resume: Resume,
  signal: AbortSignal,
): AsyncGenerator<Batch> {
  const client = await connect();
  try {
    for await (const { bytes } of copyOut(client, selectSql(staged, resume), signal))
      yield bytes.toString().slice(0, -1).split('\n');
  } finally {
    await client.end();
  }
}

const numbers = async (client: pg.Client, sql: string): Promise<number[]> =>
  (await textRows(client, sql)).flat().map(Number);

export const countStaged = async (client: pg.Client, staged: Staged): Promise<number> =>
  (await numbers(client, `SELECT count(*) FROM ${ownSql(staged)}`))[0] ?? 0;

/** Like `rowText`, whatever the layout of JSON values. */
export const contentText = ({ columns }: MirrorTable, alias: string, names: readonly string[]): string =>
  `ROW(${columns.flatMap(({ name, kind }) => (names.includes(name) ? `${alias}.${ident(name)}${kind === 'json' ? '::jsonb' : ''}` : [])).join(', ')})`;

export const compareWithReplaced = async (
  client: pg.Client,
  staged: Staged,
): Promise<{ added: number; changed: number; unchanged: number }> => {
  const [now, before] = ['t', 'o'].map((alias) => contentText(staged.table, alias, staged.mapped));
  const [rows = 0, paired = 0, unchanged = 0] = await numbers(
    client,
    `SELECT count(*), count(o.perennial_copy), count(o.perennial_copy) FILTER (WHERE ${now} IS NOT DISTINCT FROM ${before}) FROM ${pairedSql(staged)}`,
  );
  return { added: rows - paired, changed: paired - unchanged, unchanged };
};

/** Counts the loaded rows that equal, in `columns`, a row that another run has delivered. */
export const countRepeated = async (
  client: pg.Client,
  staged: Staged,
  columns: readonly string[],
  earlier: DeliveredPart,
): Promise<number> => {
  const { table } = staged;
  if (columns.length === 0) return 0;
  await copyDelivered(client, 'pg_temp.perennial_earlier', table, [earlier]);
  const content = `SELECT ${contentText(table, 't', columns)} FROM`;
  const [rows = 0] = await numbers(
    client,
    `SELECT count(*) FROM (${content} ${ownSql(staged)} INTERSECT ALL ${content} pg_temp.perennial_earlier t) repeated`,
  );
  return rows;
};
