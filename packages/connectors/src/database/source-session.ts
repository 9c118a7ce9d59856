/** Opens a plain session of a plan's source for the duration of `work`, for queries that `SourcePort` does not offer. */
import type { DatabaseSource } from '@perennial/domain/delivery/migration/plan/rules';
import type pg from 'pg';
import * as mysql from './mysql/session.ts';
import { openSession } from './postgres/session.ts';
import { withoutAddress } from './postgres/without-address.ts';
import { openNamed, type ResolveSecret } from './resolve-connection.ts';

export const withMysqlSession = async <T>(
  { connection, schema }: DatabaseSource,
  resolve: ResolveSecret,
  work: (client: mysql.MysqlSession, database: string) => Promise<T>,
): Promise<T> => {
  const { client, address } = await openNamed(connection, resolve, mysql.openSession);
  return work(client, schema ?? address.database ?? '').finally(() => mysql.endSession(client));
};

export const withPostgresSession = async <T>(
  { connection, schema = 'public' }: DatabaseSource,
  resolve: ResolveSecret,
  work: (client: pg.Client, schema: string) => Promise<T>,
): Promise<T> => {
  const client = await openNamed(connection, resolve, (address) =>
    withoutAddress(address, (connectionString) =>
      openSession({ connectionString, name: 'perennial-migration', schema }),
    ),
  );
  return work(client, schema).finally(() => client.end());
};
