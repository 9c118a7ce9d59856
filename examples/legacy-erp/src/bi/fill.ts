import { randomUUID } from 'node:crypto';
import { ident, identList } from '@perennial/connectors/database/postgres/identifier';
import { openSession } from '@perennial/connectors/database/postgres/session';
import { createErpDatabase } from '../demo/databases.ts';
import { readSchema } from '../sql.ts';
import type { Tables } from './operations.ts';

/** Creates the new ERP with its planning and quality modules and these rows. Returns the URL of a role that can only read. */
export const fillOperations = async (admin: string, name: string, tables: Tables): Promise<string> => {
  const url = new URL(await createErpDatabase(admin, name));
  const client = await openSession({ connectionString: url.href, name: 'demo-erp', schema: 'public' });
  [url.username, url.password] = [`${name}_reader`, randomUUID()];
  try {
    await client.query(await readSchema('operations'));
    for (const [table, rows] of Object.entries(tables)) {
      if (!rows[0]) continue;
      const columns = identList(Object.keys(rows[0]));
      await client.query(
        `INSERT INTO ${ident(table)} (${columns}) SELECT ${columns} FROM json_populate_recordset(NULL::${ident(table)}, $1)`,
        [JSON.stringify(rows)],
      );
    }
    const role = ident(url.username);
    await client.query(
      `CREATE ROLE ${role} LOGIN PASSWORD '${url.password}'; GRANT SELECT ON ALL TABLES IN SCHEMA public TO ${role}`,
    );
    // Not in the transaction of the GRANT: autovacuum can lock a table and then wait for that transaction, a deadlock.
    await client.query('ANALYZE');
  } finally {
    await client.end();
  }
  return url.href;
};
