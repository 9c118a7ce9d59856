/** What a MySQL or MariaDB database holds besides tables and views. Source: reference manuals, "information_schema". */

import type {
  DatabaseObject,
  Feature,
  ObjectKind,
  SchemaInfo,
} from '@perennial/domain/delivery/migration/schema-info/rules';
import { objectsOf } from '../own-objects.ts';
import { grantsOf } from '../probe/mysql-grants.ts';
import { featuresOf } from './features.ts';
import { literal, qualified } from './identifier.ts';
import type { CatalogColumn } from './kinds.ts';
import { autoIncrementSeries, readSequence, sequenceNames } from './sequences.ts';
import { type MysqlSession, textRows } from './session.ts';

/** Only a user with a privilege on the whole database is told that a table does not exist. */
const seesEverything = (client: MysqlSession, database: string): Promise<boolean> =>
  textRows(client, `SELECT 1 FROM ${qualified(database, 'perennial_no_such_table')}`).then(
    () => true,
    (error: unknown) => {
      const code = error instanceof Error && 'code' in error ? error.code : undefined;
      if (code !== 'ER_NO_SUCH_TABLE' && code !== 'ER_TABLEACCESS_DENIED_ERROR') throw error;
      return code === 'ER_NO_SUCH_TABLE';
    },
  );

/** The catalogue lists code only to a user with one of these privileges. */
const listedWith: [ObjectKind, string[]][] = [
  ['routine', ['EXECUTE', 'ALTER ROUTINE', 'CREATE ROUTINE', 'SHOW_ROUTINE']],
  ['trigger', ['TRIGGER']],
  ['event', ['EVENT']],
];

const unlistedKinds = async (client: MysqlSession, database: string): Promise<ObjectKind[]> => {
  const allows = grantsOf((await textRows(client, 'SHOW GRANTS')).map(([line]) => line ?? ''));
  return listedWith.flatMap(([kind, privileges]) =>
    privileges.some((one) => allows(one, database)) ? [] : [kind],
  );
};

/** An AUTO_INCREMENT is a sequence with its column's name. */
const sequencesIn = async (client: MysqlSession, database: string, columns: readonly CatalogColumn[]) => {
  const step = `${(await autoIncrementSeries(client)).step}`;
  const objects = columns
    .filter(({ extra }) => extra.includes('auto_increment'))
    .map(
      ({ table, name: column }): DatabaseObject => ({
        kind: 'sequence',
        name: `${table}.${column}`,
        tables: [table],
        columns: [{ table, column }],
        step,
      }),
    );
  const features: Feature[] = [];
  for (const name of await sequenceNames(client, database)) {
    const state = await readSequence(client, database, name);
    objects.push({
      kind: 'sequence',
      name,
      tables: [],
      ...(state ? { step: `${state.step}` } : { denied: true }),
    });
    // All of its remaining numbers are in the server's memory, so it looks exhausted.
    if (state?.caches && (state.last + state.step > state.max || state.last + state.step < state.min))
      features.push({ kind: 'unrecognised', object: name, detail: 'CACHE hides the next value' });
  }
  return { objects, features };
};

/** `columns`: those of tables, without views. */
export const inventory = async (
  client: MysqlSession,
  database: string,
  columns: readonly CatalogColumn[],
): Promise<Pick<SchemaInfo, 'objects' | 'partial' | 'features' | 'unlisted'>> => {
  const name = literal(database);
  const lists = [
    `'routine', ROUTINE_NAME, NULL FROM information_schema.ROUTINES WHERE ROUTINE_SCHEMA = ${name}`,
    `'trigger', TRIGGER_NAME, EVENT_OBJECT_TABLE FROM information_schema.TRIGGERS WHERE TRIGGER_SCHEMA = ${name}`,
    `'event', EVENT_NAME, NULL FROM information_schema.EVENTS WHERE EVENT_SCHEMA = ${name}`,
  ];
  const rows: (string | null)[][] = [];
  for (const list of lists) rows.push(...(await textRows(client, `SELECT ${list} ORDER BY 2`)));
  const objects = objectsOf(
    rows.map(([kind = null, object = null, table]) => [kind, object, table ? JSON.stringify([table]) : null]),
  );
  const sequences = await sequencesIn(client, database, columns);
  const features = [...(await featuresOf(client, database, columns)), ...sequences.features];
  const unlisted = await unlistedKinds(client, database);
  return {
    objects: [...sequences.objects, ...objects],
    ...(features.length > 0 && { features }),
    ...(unlisted.length > 0 && { unlisted }),
    ...(!(await seesEverything(client, database)) && { partial: true }),
  };
};
