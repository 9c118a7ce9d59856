/** What a test file takes from the shared stack: nothing another file could see. */
import { randomBytes } from 'node:crypto';
import { environment } from '@perennial/devstack/env';
import { dropDatabase, emptyDatabase } from '@perennial/store/platform/local/testing/scratch';
import { inject } from 'vitest';
import type {} from './global-setup.ts';

/** A name no other test uses, e.g. for a task queue or a tenant. */
export const freshName = (prefix: string): string => `${prefix}-${randomBytes(4).toString('hex')}`;

/** The same server, another database. */
export const withDatabase = (uri: string, database: string): string =>
  uri.replace(/^(mongodb(?:\+srv)?:\/\/[^/?]+)(?:\/[^?]*)?/, `$1/${database}`);

const inUse: string[] = [];
/** Emptied databases of this worker. Creating the store's 160 collections and indexes takes longer than most test files. */
const spare: string[] = [];

/** URI of a database that does not exist yet. */
export const bareDatabase = (): string => {
  const uri = withDatabase(inject('mongodb'), freshName('test'));
  inUse.push(uri);
  return uri;
};

/** URI of a database without documents. It may have the store's collections and indexes already. */
export const freshDatabase = (): string => {
  const uri = spare.pop();
  if (uri === undefined) return bareDatabase();
  inUse.push(uri);
  return uri;
};

/**
 * Runs after each file; a file whose tests take a database each calls it after each test. The shared server is deleted
 * after the run, and its spare databases with it. On a server named by MONGODB_URI, none is kept.
 */
export const releaseDatabases = async (): Promise<void> => {
  for (const uri of inUse.splice(0))
    if (!environment.MONGODB_URI && spare.length < 3 && (await emptyDatabase(uri))) spare.push(uri);
    else await dropDatabase(uri);
};

/** Where the shared Temporal server is. */
export const temporalAddress = (): { address: string; namespace: string } => ({
  address: inject('temporal'),
  namespace: inject('namespace'),
});
