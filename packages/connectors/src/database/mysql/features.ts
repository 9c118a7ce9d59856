/** Checks MySQL's and MariaDB's catalogue against lists of what a migration understands. Everything else is reported. */
import type { Feature } from '@perennial/domain/delivery/migration/schema-info/rules';
import { isOwnObject } from '../own-objects.ts';
import { tablesIn } from './catalog.ts';
import { defaultSequence } from './counters.ts';
import { type CatalogColumn, isAddressType, kindOf } from './kinds.ts';
import { type MysqlSession, textRows } from './session.ts';

const tableTypes = /^(BASE TABLE|VIEW|SEQUENCE|SYSTEM VERSIONED|TEMPORARY)$/;
/** Their rows are in the table itself, and change only through it. */
const engines = /^(InnoDB|MyISAM|Aria|MEMORY|CSV|ARCHIVE|RocksDB|TokuDB)$/i;
const storageOptions =
  /^(partitioned|row_format|key_block_size|(min|max)_rows|avg_row_length|pack_keys|(page_)?checksum|delay_key_write|transactional|stats_\w+|compression|page_compress\w+|encrypt\w+|autoextend_size|ietf_quotes)$/i;
const spatialTypes = /^(geometry|(multi)?(point|linestring|polygon)|geom(etry)?collection)$/;
const columnAttributes =
  /auto_increment|on update current_timestamp(\(\d*\))?|(virtual|stored|persistent)( generated)?|default_generated|invisible|without system versioning|row (start|end)|,/g;

const tableFeatures = ([name, type, engine, options]: (string | null)[]): Feature[] => {
  const table = name ?? '';
  const optionNames = (options ?? '').replaceAll(/=('[^']*'|"[^"]*"|\S*)|`/g, '').match(/\S+/g) ?? [];
  const details = [
    ...(tableTypes.test(type ?? '') ? [] : [`TABLE_TYPE=${type}`]),
    ...(type === 'VIEW' || engines.test(engine ?? '') ? [] : [`ENGINE=${engine}`]),
    ...optionNames.filter((option) => !storageOptions.test(option)),
  ];
  const features = details.map((detail): Feature => ({ kind: 'unrecognised', object: table, detail, table }));
  if (type === 'SYSTEM VERSIONED')
    features.push({ kind: 'rowHistory', object: table, detail: 'SYSTEM VERSIONING', table });
  return features;
};

const columnFeatures = (database: string, one: CatalogColumn): Feature[] => {
  const { table, name: column, dataType, extra } = one;
  const isKnown = kindOf(one) !== 'other' || isAddressType(dataType) || spatialTypes.test(dataType);
  const sequence = defaultSequence(one);
  return [
    isKnown ? '' : dataType,
    extra.replaceAll(columnAttributes, '').trim(),
    sequence && sequence.database !== database ? `SEQUENCE ${sequence.database}.${sequence.name}` : '',
  ]
    .filter((detail) => detail !== '')
    .map((detail) => ({ kind: 'unrecognised', object: `${table}.${column}`, detail, table, column }));
};

/** Application-time periods, which MariaDB lists since 11.4. */
const periods = async (client: MysqlSession, database: string): Promise<Feature[]> => {
  if ((await textRows(client, "SHOW TABLES FROM information_schema LIKE 'PERIODS'")).length === 0) return [];
  const rows = await textRows(
    client,
    `SELECT TABLE_NAME, PERIOD FROM information_schema.PERIODS WHERE ${tablesIn(database)} AND PERIOD <> 'SYSTEM_TIME'`,
  );
  return rows.map(([table, period]) => ({
    kind: 'unrecognised',
    object: table ?? '',
    detail: `PERIOD FOR ${period}`,
    table: table ?? '',
  }));
};

/** MySQL can be set to leave the primary keys that it generates out of its catalogue. */
const hiddenKeys = async (client: MysqlSession, database: string): Promise<Feature[]> =>
  (await textRows(client, "SHOW VARIABLES LIKE 'show_gipk%'"))
    .filter(([, value]) => value === 'OFF')
    .map((setting) => ({ kind: 'unrecognised', object: database, detail: setting.join('=') }));

/** `columns`: those of tables, without views. */
export const featuresOf = async (
  client: MysqlSession,
  database: string,
  columns: readonly CatalogColumn[],
): Promise<Feature[]> => {
  const tables = await textRows(
    client,
    `SELECT TABLE_NAME, TABLE_TYPE, ENGINE, CREATE_OPTIONS FROM information_schema.TABLES WHERE ${tablesIn(database)} ORDER BY 1`,
  );
  return [
    ...tables.filter(([name]) => !isOwnObject(name ?? '')).flatMap(tableFeatures),
    ...columns.flatMap((column) => columnFeatures(database, column)),
    ...(await periods(client, database)),
    ...(await hiddenKeys(client, database)),
  ];
};
