/** Lists what a database holds besides rows. Definitions are hashed, because they can contain values. */
import type { DatabaseEngine } from '@perennial/domain/site-data/rules';
import type { ObjectList } from '@perennial/domain/upgrade/data/schema';
import type { Query } from './catalogue.ts';
import { mysqlObjects } from './mysql-objects.ts';
import { postgresObjects } from './postgres-objects.ts';

export const listObjects = (query: Query, engine: DatabaseEngine): Promise<ObjectList> =>
  engine === 'mysql' ? mysqlObjects(query) : postgresObjects(query);
