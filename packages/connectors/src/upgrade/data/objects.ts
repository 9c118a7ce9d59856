/** Lists what a database holds besides rows. Definitions are hashed, because they can contain values. */
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import type { ObjectList, TableChecksums } from '@perennial/domain/delivery/upgrade/data/schema';
import { pageBytes, type Query } from './catalogue.ts';
import { mysqlObjects } from './mysql-objects.ts';
import { postgresObjects } from './postgres-objects.ts';

export const listObjects = (query: Query, engine: DatabaseEngine): Promise<ObjectList> =>
  engine === 'mysql' ? mysqlObjects(query) : postgresObjects(query);

export const pageOfObjects = ({ objects, ...limits }: ObjectList, after = ''): TableChecksums => {
  const schema: ObjectList = { ...limits, objects: [] };
  const page = { tables: [], unreadable: [], schema };
  const rest = objects
    .map((object) => ({ object, id: `${object.type} ${object.name}` }))
    .filter(({ id }) => id > after);
  let bytes = 0;
  for (const { object, id } of rest.sort((a, b) => (a.id < b.id ? -1 : 1))) {
    schema.objects.push(object);
    bytes += Buffer.byteLength(JSON.stringify(object));
    if (bytes > pageBytes) return { ...page, next: id };
  }
  return page;
};
