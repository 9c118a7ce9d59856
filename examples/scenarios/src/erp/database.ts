import pg from 'pg';
import type { Db, Row } from './release.ts';

const raw = { getTypeParser: () => (text: string) => text };

type Queryable = Pick<pg.Client, 'query'>;

export const dbOf = (client: Queryable): Db => ({
  query: async (text, values = []) =>
    (await client.query<Row>({ text, values: [...values], types: raw })).rows,
});

export const withClient = async <T>(url: string, work: (client: pg.Client) => Promise<T>): Promise<T> => {
  const client = new pg.Client({ connectionString: url, application_name: 'erp' });
  // A connection that is lost rejects the query under way.
  client.on('error', () => undefined);
  await client.connect();
  try {
    return await work(client);
  } finally {
    await client.end();
  }
};

export const inTransaction = async <T>(client: Queryable, work: (db: Db) => Promise<T>): Promise<T> => {
  await client.query('BEGIN');
  try {
    const result = await work(dbOf(client));
    await client.query('COMMIT');
    return result;
  } catch (error) {
    await client.query('ROLLBACK');
    throw error;
  }
};
