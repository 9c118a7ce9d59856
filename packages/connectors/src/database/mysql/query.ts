import { type AsClient, actAsClient, refuseWarnings } from './as-client.ts';
import { ident } from './identifier.ts';
import { endSession, openSession, textRows } from './session.ts';

export type QueryOptions = { sql: string; limit: number; timeoutMs: number; asClient?: AsClient | undefined };

/** MariaDB counts in seconds, MySQL in milliseconds; each knows only its own. */
const timeouts = (ms: number): string[] => [
  `SET SESSION max_statement_time = ${ms / 1_000}`,
  `SET SESSION max_execution_time = ${Math.round(ms)}`,
];

/**
 * Runs a plan's query read-only, in a separate session so that its settings cannot leak. Returns UTF-8 text.
 */
export const queryMysql = async (
  connectionString: string,
  database: string,
  { sql, limit, timeoutMs, asClient }: QueryOptions,
): Promise<(string | null)[][]> => {
  const { client } = await openSession(connectionString);
  try {
    for (const set of timeouts(timeoutMs)) await textRows(client, set).catch(() => undefined);
    await textRows(client, `USE ${ident(database)}`);
    await textRows(client, `SET character_set_results = utf8mb4, sql_select_limit = ${Math.trunc(limit)}`);
    await textRows(client, 'START TRANSACTION READ ONLY');
    if (asClient) await actAsClient(client, asClient);
    const rows = await textRows(client, sql);
    if (asClient) await refuseWarnings(client);
    return rows;
  } finally {
    await endSession(client);
  }
};
