/** A `where` on a file. SQL only chooses the rows; their values still come from the file. */
import { msg } from '@perennial/messages/message';
import { placeOf } from '../files/file-table.ts';
import { pickRows } from '../files/pick-rows.ts';
import { offsetColumn } from '../files/record-batch.ts';
import type { ChunkRange, ReadSpec, RowBatch, RowFault, SourcePort } from '../ports.ts';
import { ident, literal } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { setupFault } from '../source-error.ts';
import { queryPostgres } from '../verify/verify-invariant.ts';
import { namesIn } from './sql-names.ts';
import type { StagedFiles } from './staged-files.ts';

const pageRows = 100_000;
const timeoutMs = 30 * 60_000;

/** Joins only the merged files that the condition uses. Keys match as text, as in the merge itself. */
const joinsOf = async (staged: StagedFiles, { table, merge = [], where = '' }: ReadSpec): Promise<string> => {
  const names = namesIn(where);
  const tables = await staged.tables();
  const columnsOf = (of: string): string[] =>
    tables.find(({ name }) => name === of)?.columns.map(({ name }) => name) ?? [];
  const own = columnsOf(table);
  return merge
    .filter((other) =>
      [other.table, ...columnsOf(other.table)].some((name) => names.has(name) && !own.includes(name)),
    )
    .map(({ table: other, on }) => {
      const equal = on.map(
        (name) => `${ident(table)}.${ident(name)}::text = ${ident(other)}.${ident(name)}::text`,
      );
      return `LEFT JOIN ${ident(other)} ON ${equal.join(' AND ')}`;
    })
    .join(' ');
};

/** Queries `kept`. A malformed row is always kept, so that it reaches the quarantine. */
const askKept = async (staged: StagedFiles, spec: ReadSpec, select: string): Promise<(string | null)[][]> => {
  const { table, where } = spec;
  const matching = `SELECT DISTINCT ${ident(offsetColumn)}, NULL::text FROM source_filtered.${ident(table)} ${await joinsOf(staged, spec)} WHERE (${where}\n)`;
  return staged.run({ sql: matching, filtered: table }, async ({ client, sql, tables }) => {
    const [other] = await textRows(
      client,
      'SELECT name FROM source_state.malformed WHERE name = ANY ($1) AND name <> $2 LIMIT 1',
      [tables, table],
    );
    if (other) throw setupFault(msg('staging.malformed', { table: String(other[0]) }));
    const malformed = `SELECT position, fault FROM source_state.malformed WHERE name = ${literal(table)}`;
    return queryPostgres(client, timeoutMs)(
      `WITH kept (position, fault) AS (${sql} UNION ALL ${malformed}) ${select}`,
      pageRows,
    );
  });
};

export const countFiltered = async (staged: StagedFiles, spec: ReadSpec): Promise<bigint> =>
  BigInt((await askKept(staged, spec, 'SELECT count(*) FROM kept'))[0]?.[0] ?? 0);

export async function* readFiltered(
  port: SourcePort,
  staged: StagedFiles,
  spec: ReadSpec,
  range: ChunkRange,
  signal: AbortSignal,
): AsyncGenerator<RowBatch> {
  const end = placeOf(range.upTo) ?? Number.MAX_SAFE_INTEGER;
  const pageFrom = async (first: number) => {
    const rows = await askKept(
      staged,
      spec,
      `SELECT * FROM kept WHERE position BETWEEN ${first} AND ${end} ORDER BY 1`,
    );
    return {
      faults: new Map(rows.map(([position, fault]) => [Number(position), fault ?? null])),
      last: rows.length < pageRows ? end : Number(rows.at(-1)?.[0]),
    };
  };
  let page = await pageFrom(placeOf(range.after) ?? 0);
  const whole = { ...spec, where: undefined, columns: [...spec.columns, offsetColumn] };
  for await (const batch of port.read(whole, range, signal)) {
    const kept: number[] = [];
    const faults = new Map<number, RowFault>();
    for (let i = 0; i < batch.length; i++) {
      const position = Number(batch.row(i).at(-1));
      if (position > page.last) page = await pageFrom(position);
      const fault = page.faults.get(position);
      if (fault !== undefined) kept.push(i);
      if (fault) faults.set(i, JSON.parse(fault));
    }
    if (kept.length > 0) yield pickRows({ ...batch, fault: (i) => batch.fault?.(i) ?? faults.get(i) }, kept);
  }
}
