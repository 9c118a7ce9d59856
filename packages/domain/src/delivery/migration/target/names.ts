/** Names and literals in drafted DDL. People read it, so names are quoted only where PostgreSQL needs that. */
import { createHash } from 'node:crypto';
import { maxNameBytes } from '../schema-info/table-name.ts';

/** Every keyword that `pg_get_keywords()` does not list as unreserved, up to PostgreSQL 17. */
const keywords = new Set(
  `all analyse analyze and any array as asc asymmetric authorization between bigint binary bit boolean both case cast char
  character check coalesce collate collation column concurrently constraint create cross current_catalog current_date
  current_role current_schema current_time current_timestamp current_user dec decimal default deferrable desc distinct do
  else end except exists extract false fetch float for foreign freeze from full grant greatest group grouping having ilike
  in initially inner inout int integer intersect interval into is isnull join json json_array json_arrayagg json_exists
  json_object json_objectagg json_query json_scalar json_serialize json_table json_value lateral leading least left like
  limit localtime localtimestamp merge_action national natural nchar none normalize not notnull null nullif numeric offset
  on only or order out outer overlaps overlay placing position precision primary real references returning right row select
  session_user setof similar smallint some substring symmetric system_user table tablesample then time timestamp to trailing
  treat trim true union unique user using values varchar variadic verbose when where window with xmlattributes xmlconcat
  xmlelement xmlexists xmlforest xmlnamespaces xmlparse xmlpi xmlroot xmlserialize xmltable`.split(/\s+/),
);

export const sqlName = (name: string): string =>
  /^[a-z_][a-z0-9_]*$/.test(name) && !keywords.has(name) ? name : `"${name.replaceAll('"', '""')}"`;

export const sqlNames = (names: readonly string[]): string => names.map(sqlName).join(', ');

/** Relies on standard_conforming_strings, which every session of a migration sets. */
export const sqlText = (text: string): string => `'${text.replaceAll("'", "''")}'`;

/** PostgreSQL would cut a longer name silently. The hash keeps names apart that differ only at their end. */
export const fitName = (name: string): string => {
  if (Buffer.byteLength(name) <= maxNameBytes) return name;
  const suffix = `_${createHash('sha256').update(name).digest('hex').slice(0, 6)}`;
  const characters = [...name];
  while (Buffer.byteLength(characters.join('') + suffix) > maxNameBytes) characters.pop();
  return characters.join('') + suffix;
};

/** Returns the first of `wanted` that is still free, or the last one with a number. */
export type Allocate = (...wanted: [string, ...string[]]) => string;

export const nameAllocator = (reserved: readonly string[] = []): Allocate => {
  const taken = new Set(reserved);
  return (...wanted) => {
    let name = wanted.map(fitName).find((one) => !taken.has(one));
    for (let n = 2; name === undefined || taken.has(name); n += 1) name = fitName(`${wanted.at(-1)}_${n}`);
    taken.add(name);
    return name;
  };
};

/** For the columns of one table. */
export const columnAllocator = (): Allocate =>
  nameAllocator(['tableoid', 'xmin', 'cmin', 'xmax', 'cmax', 'ctid']);
