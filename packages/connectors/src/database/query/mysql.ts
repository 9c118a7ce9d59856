/** A plan's query on MySQL or MariaDB. Each use has a read-only session of its own. */

import { encodingsOf } from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { DatabaseSource } from '@perennial/domain/delivery/migration/plan/rules';
import type { FieldPacket } from 'mysql2';
import { type AsClient, actAsClient, refuseWarnings } from '../mysql/as-client.ts';
import { ident, literal } from '../mysql/identifier.ts';
import { columnOf } from '../mysql/introspect.ts';
import type { CatalogColumn } from '../mysql/kinds.ts';
import { readColumn } from '../mysql/read-column.ts';
import { columnIn } from '../mysql/select-rows.ts';
import { endSession, type MysqlSession, openSession, textRows } from '../mysql/session.ts';
import { batchOf } from '../mysql/source.ts';
import { streamRows } from '../mysql/stream-rows.ts';
import { sourceError } from '../source-error.ts';
import type { QueryResult } from './port.ts';

/** By the protocol's column type. All others are text or bytes. */
const dataTypes: Readonly<Record<number, string>> = {
  1: 'tinyint',
  2: 'smallint',
  3: 'int',
  4: 'float',
  5: 'double',
  7: 'timestamp',
  8: 'bigint',
  9: 'mediumint',
  10: 'date',
  11: 'time',
  12: 'datetime',
  13: 'year',
  16: 'bit',
  245: 'json',
  246: 'decimal',
};

const unsignedFlag = 32;

const catalogColumnOf = (field: FieldPacket, charset: string): CatalogColumn => {
  const { name, columnType = 0, columnLength = 0, decimals, flags } = field;
  const dataType = dataTypes[columnType] ?? (charset === 'binary' ? 'longblob' : 'longtext');
  const isUnsigned = (Number(flags) & unsignedFlag) !== 0;
  const isDecimal = dataType === 'decimal';
  // The length of a decimal includes its sign and its point.
  const precision = isDecimal ? columnLength - Number(!isUnsigned) - Number(decimals > 0) : columnLength;
  let type = dataType;
  // 31 decimals mean that a float has no fixed scale.
  if (isDecimal || (dataType === 'float' && decimals < 31)) type += `(${precision},${decimals})`;
  else if (dataType === 'bit' || dataType === 'tinyint') type += `(${columnLength})`;
  else if (dataType.includes('time') && decimals > 0) type += `(${Math.min(decimals, 6)})`;
  if (isUnsigned && dataType.endsWith('int')) type += ' unsigned';
  return {
    table: 'q',
    name,
    dataType,
    type,
    nullable: true,
    default: null,
    extra: '',
    generation: '',
    length: undefined,
    precision,
    scale: decimals,
    charset: dataType === 'longtext' ? charset : undefined,
    collation: undefined,
    checkedJson: false,
  };
};

const fieldsOf = (client: MysqlSession, sql: string): Promise<FieldPacket[]> =>
  new Promise((resolve, reject) => {
    client.query({ sql, rowsAsArray: true }, (error, _, fields) =>
      error ? reject(sourceError(error, 'the MySQL server refused')) : resolve(fields),
    );
  });

export const mysqlQuery = (
  { schema, ...settings }: DatabaseSource,
  connectionString: string,
  sql: string,
  table: string,
  asClient?: AsClient,
): QueryResult => {
  const derived = `(${sql}\n) AS q`;

  const describe = async (client: MysqlSession): Promise<CatalogColumn[]> => {
    if (schema !== undefined) await textRows(client, `USE ${ident(schema)}`);
    // Only one complete statement passes this, so the text cannot escape its parentheses in `derived`.
    await textRows(client, `SET @perennial_query = ${literal(sql)}`);
    await textRows(client, 'PREPARE perennial_query FROM @perennial_query');
    // GROUP_CONCAT would otherwise cut its result off with only a warning.
    await textRows(client, 'SET character_set_results = utf8mb4, group_concat_max_len = 1073741824');
    const fields = await fieldsOf(client, `SELECT * FROM ${derived} LIMIT 0`);
    await textRows(client, 'SET character_set_results = NULL');
    const list = fields.map(({ name }) => `CHARSET(q.${ident(name)})`).join(', ');
    const [charsets] = await textRows(
      client,
      `SELECT ${list} FROM (SELECT 1) AS dummy LEFT JOIN (SELECT * FROM ${derived} LIMIT 0) AS q ON FALSE`,
    );
    return fields.map((field, i) => catalogColumnOf(field, charsets?.[i] ?? 'binary'));
  };

  return {
    columns: async () => {
      const { client } = await openSession(connectionString);
      return (await describe(client).finally(() => endSession(client))).map((column) => columnOf(column));
    },
    read: async function* (columns, signal) {
      const { client } = await openSession(connectionString);
      let isComplete = false;
      try {
        const all = new Map((await describe(client)).map((column) => [column.name, column]));
        if (asClient) await actAsClient(client, asClient);
        const options = asClient && { isZoned: true, showsScale: true };
        const wanted = columns.map((name) =>
          readColumn(columnIn('The query', all, name), encodingsOf(settings, 'latin1')(table, name), options),
        );
        const select = `SELECT ${wanted.map((one) => one.select).join(', ') || 'NULL'} FROM ${derived}`;
        const readers = wanted.map(({ read }) => read);
        for await (const block of streamRows(client, select, signal)) yield batchOf(block, readers);
        if (asClient) await refuseWarnings(client);
        isComplete = true;
      } finally {
        if (isComplete) await endSession(client);
        else client.destroy();
      }
    },
  };
};
