/** Stages a source's tables when SQL first names them. */
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type pg from 'pg';
import { openSession, textRows } from '../postgres/session.ts';
import type { StagingArea } from './area.ts';
import { lockStaging } from './clear.ts';
import { namesIn, quoteNames } from './sql-names.ts';
import { type Files, stageTable } from './stage-table.ts';

/** `tables`: those that the SQL names. `client` ends with the work. */
type Prepared = { client: pg.Client; url: string; sql: string; tables: string[] };

export type StagedFiles = {
  tables: () => Promise<TableInfo[]>;
  /** `filtered`: a table that is needed with its rows' positions. */
  run: <T>(asked: { sql: string; filtered?: string }, work: (prepared: Prepared) => Promise<T>) => Promise<T>;
};

/** `sum(text) does not exist` would not tell the author which cell to correct. */
const withHints = async (error: unknown, { client, sql, tables }: Prepared): Promise<unknown> => {
  if (!(error instanceof Error && 'code' in error && error.code === '42883') || tables.length === 0)
    return error;
  const hints = await textRows(
    client,
    'SELECT hint FROM source_state.hint WHERE name = ANY ($1) AND column_name = ANY ($2)',
    [tables, [...namesIn(sql)]],
  );
  error.message = [error.message, ...hints.flat()].join('. ');
  return error;
};

export const stagedFiles = (files: Files, area: StagingArea): StagedFiles => {
  let known: TableInfo[] | undefined;
  const tables = async (): Promise<TableInfo[]> => {
    known ??= (await files.port.introspect()).tables;
    return known;
  };
  let isTemporary = false;

  const run: StagedFiles['run'] = async (asked, work) => {
    const names = namesIn(asked.sql);
    const used = (await tables()).filter(({ name }) => names.has(name));
    const url = await (isTemporary ? area.temporaryUrl() : area.url());
    const { timeZone } = files.source;
    const client = await openSession({
      connectionString: url,
      name: 'perennial-staging',
      schema: 'source',
      timeZone,
    });
    try {
      if ((await lockStaging(client)).isCleared) {
        await client.query('ROLLBACK');
        isTemporary = true;
        return await run(asked, work);
      }
      for (const table of used) {
        await stageTable(client, files, 'source', table);
        if (table.name === asked.filtered) await stageTable(client, files, 'source_filtered', table);
      }
      await client.query('COMMIT');
      const prepared = {
        client,
        url,
        sql: quoteNames(asked.sql, used),
        tables: used.map(({ name }) => name),
      };
      return await work(prepared).catch(async (error: unknown) => {
        throw await withHints(error, prepared);
      });
    } finally {
      await client.end();
    }
  };
  return { tables, run };
};
