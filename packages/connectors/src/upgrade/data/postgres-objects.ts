import type { ObjectList, StoredObject } from '@perennial/domain/delivery/upgrade/data/schema';
import pg from 'pg';
import type { Row } from '../../probe/reader.ts';
import { digestOf, type Query, unlessDenied } from './catalogue.ts';
import { settings } from './postgres.ts';
import {
  breakableViews,
  columnDefinitions,
  literalDefinitions,
  parsedDefinitions,
  sequences,
  withCatalogue,
} from './postgres-definitions.ts';

const identifier = String.raw`(?:"[^"]*"|\w+)`;
const cast = String.raw`::${identifier}(?:\.${identifier})?(?: varying| precision)?(?:\([\d,]+\))?(?: with(?:out)? time zone)?(?:\[\])?`;
const outsideLiterals = (pattern: string): RegExp => new RegExp(`('[^']*'|"[^"]*")|${pattern}`, 'g');
const [casts, aliases] = [outsideLiterals(`${cast}|[()]`), outsideLiterals(String.raw` AS ${identifier}|\s`)];
const arrays = new RegExp(String.raw`ARRAY\[(?:'[^']*'|[^'\]])*\](?:${cast})*`, 'g');

/** Loading a dump moves an array's cast to its elements, and gives names to unnamed columns of subqueries. */
const stableText = (text: string): string =>
  text.replace(arrays, (array) => array.replace(casts, '$1')).replace(aliases, '$1');

/** Rows with the same type and name describe one object, such as a constraint and its index. */
const objectsIn = (rows: Row[]): StoredObject[] =>
  [...Map.groupBy(rows, ([type, name]) => `${type} ${name}`).values()].map((same) => {
    const [type, name, parent] = same[0] ?? [];
    const hash = digestOf(...same.map((row) => row[3]).sort());
    const isAccess = type === 'grant' && !parent && name?.startsWith('database ');
    return {
      type: type ?? '',
      name: name ?? '',
      ...(parent && { parent }),
      ...(isAccess ? { hash: digestOf(), access: hash } : { hash }),
    };
  });

/** Each sequence in a query takes a lock. */
const sequencesPerQuery = 100;

const countersOf = async (query: Query, rows: Row[]): Promise<StoredObject[]> => {
  const queries = rows.flatMap((row) => row[3] ?? []);
  const numbers = new Map<unknown, string | null | undefined>();
  for (let at = 0; at < queries.length; at += sequencesPerQuery)
    for (const [name, next] of await query(queries.slice(at, at + sequencesPerQuery).join(' UNION ALL ')))
      numbers.set(name, next);
  return rows.map(([name, parent, definition]) => {
    const next = numbers.get(name);
    return {
      type: 'counter',
      name: name ?? '',
      hash: digestOf(definition),
      ...(parent && { parent }),
      ...(next && { next }),
    };
  });
};

/** Returns undefined if the role may not read the view. One that is only slow, or that writes, is not broken. */
const isBrokenView = (query: Query, source: string): Promise<boolean | undefined> =>
  unlessDenied(
    query(`SET LOCAL statement_timeout = 500; SELECT length(ROW(v.*)::text) FROM ${source} v LIMIT 1`),
  ).then(
    (rows) => rows && false,
    (error: unknown) => {
      if (!(error instanceof pg.DatabaseError)) throw error;
      return /^(?:42|3F|55000)/.test(error.code ?? '');
    },
  );

export const postgresObjects = async (query: Query): Promise<ObjectList> => {
  const read: Query = (sql) => query(`${settings} ${withCatalogue} ${sql}`);
  const rows: Row[] = [];
  for (const sql of [...parsedDefinitions, ...literalDefinitions])
    for (const row of await read(sql))
      rows.push(row.with(3, digestOf(parsedDefinitions.includes(sql) ? stableText(row[3] ?? '') : row[3])));
  const objects = objectsIn(rows);
  const columns = Map.groupBy(await read(columnDefinitions), ([table]) => table);
  const breakable = new Map((await read(breakableViews)).map(([name, source]) => [name, source]));
  const unknown = new Set<string>();
  for (const object of objects) {
    if (object.type === 'table')
      object.columns = (columns.get(object.name) ?? []).map(([, name, text]) => [
        name ?? '',
        digestOf(stableText(text ?? '')),
      ]);
    const source = object.type === 'view' && breakable.get(object.name);
    const isBroken = source ? await isBrokenView(query, source) : false;
    if (isBroken) object.isBroken = true;
    if (isBroken === undefined) unknown.add('SELECT ON ALL TABLES');
  }
  const counters = await read(sequences);
  if (counters.some((row) => row[3] === null)) unknown.add('SELECT ON ALL SEQUENCES');
  return {
    objects: objects.concat(await countersOf(query, counters)),
    unknown: [...unknown],
    hiddenTypes: [],
  };
};
