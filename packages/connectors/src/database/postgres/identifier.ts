/** Names and values inside SQL that cannot take parameters, as COPY cannot. */
import {
  type Place,
  splitTableName,
  tableName,
} from '@perennial/domain/delivery/migration/schema-info/table-name';

export const ident = (name: string): string => `"${name.replaceAll('"', '""')}"`;

/** A rehearsal of the schemas `public` and `sales` writes to `public_rehearsal_1` and `sales_rehearsal_1`. */
const scratchPattern = '_rehearsal_[0-9]+$';
const scratchSuffix = new RegExp(scratchPattern);
const suffixOf = (schema: string): string => scratchSuffix.exec(schema)?.[0] ?? '';
const without = (suffix: string, schema: string): string => schema.slice(0, schema.length - suffix.length);

/** Where a table of a plan is. `schema` is the default schema, or its scratch copy: then every table is in a scratch copy. */
export const placeOf = (schema: string, name: string): Place => {
  const suffix = suffixOf(schema);
  const place = splitTableName(without(suffix, schema), name);
  return { schema: `${place.schema}${suffix}`, table: place.table };
};

/** The inverse of `placeOf`. */
export const nameOf = (schema: string, place: Place): string => {
  const suffix = place.schema.endsWith(suffixOf(schema)) ? suffixOf(schema) : '';
  return tableName(without(suffix, schema), { ...place, schema: without(suffix, place.schema) });
};

/** For names that come from a catalog or an error, not from a plan. */
export const placeSql = ({ schema, table }: Place): string => `${ident(schema)}.${ident(table)}`;

export const qualified = (schema: string, name: string): string => placeSql(placeOf(schema, name));

/** SQL: whether the namespace holds the customer's tables or, in a rehearsal, their scratch copies. */
export const isUserSchema = (schema: string, namespace = 'n.nspname'): string => {
  const suffix = suffixOf(schema);
  return suffix === ''
    ? `(${namespace} = ${literal(schema)} OR ${namespace} !~ '^(pg_|information_schema$|perennial$)|${scratchPattern}')`
    : `${namespace} ~ '${suffix}$'`;
};

/** SQL: `nameOf` for a catalog's row; NULL outside the schemas of `isUserSchema`. */
export const nameSql = (schema: string, namespace = 'n.nspname', relation = 'c.relname'): string => {
  const live = `left(${namespace}, length(${namespace}) - ${suffixOf(schema).length})`;
  return `(CASE WHEN ${namespace} = ${literal(schema)} AND strpos(${relation}, '.') = 0 THEN ${relation}::text
    WHEN ${isUserSchema(schema, namespace)}
    THEN CASE WHEN ${live} ~ '[."]' THEN '"' || replace(${live}, '"', '""') || '"' ELSE ${live} END || '.' || ${relation} END)`;
};

/** SQL: whether `pg_class c` in `pg_namespace n` is one of these tables. The first condition lets it use an index. */
export const isOneOf = (schema: string, tables: readonly string[]): string => {
  const list = (names: readonly string[]): string => `ARRAY[${names.map(literal).join(', ')}]`;
  const relations = tables.map((name) => placeOf(schema, name).table);
  return `(c.relname = ANY (${list(relations)}::name[]) AND ${nameSql(schema)} = ANY (${list(tables)}::text[]))`;
};

/** Uses `E''` to be independent of standard_conforming_strings. Throws on NUL. */
export const literal = (value: string): string => {
  if (value.includes('\0')) throw new RangeError('a NUL character cannot stand in an SQL literal');
  return `E'${value.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;
};

/** Text as bytes, for a SQL_ASCII database: it keeps what it is sent, in whatever encoding its applications share. */
export const byteLiteral = (bytes: Uint8Array): string => {
  if (bytes.includes(0)) throw new RangeError('a NUL character cannot stand in an SQL literal');
  const text = [...bytes].map((byte) =>
    byte < 0x80 && byte !== 0x5c && byte !== 0x27
      ? String.fromCharCode(byte)
      : `\\x${byte.toString(16).padStart(2, '0')}`,
  );
  return `E'${text.join('')}'`;
};

export const identList = (names: readonly string[]): string => names.map(ident).join(', ');
