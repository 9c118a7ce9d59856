import type { ObjectList, StoredObject } from '@perennial/domain/delivery/upgrade/data/schema';
import { errorCodeOf } from '../../probe/outage.ts';
import { digestOf, type Query, unlessDenied } from './catalogue.ts';
import { quoted } from './mysql.ts';
import { tableObjects, withoutIntroducers, withoutJoinBrackets } from './mysql-definitions.ts';
import { mysqlGrants, ownPrivileges } from './mysql-grants.ts';

/** MariaDB's CREATE SEQUENCE. */
const sequence = async (query: Query, name: string): Promise<StoredObject[]> => {
  const rows = await query(`SELECT IF(cycle_option, NULL, next_not_cached_value * IF(increment < 0, -1, 1)),
    minimum_value, maximum_value, increment, cycle_option FROM ${quoted(name)}`);
  return rows.map(([next, ...options]) => ({
    type: 'counter',
    name,
    hash: digestOf(...options),
    ...(next && { next }),
  }));
};

const tables = async (query: Query): Promise<StoredObject[]> => {
  const columns = await query(`SELECT table_name, column_name, collation_name FROM information_schema.columns
    WHERE table_schema = DATABASE() AND collation_name IS NOT NULL`);
  const collations = new Map(columns.map(([table, column, collation]) => [`${table}\0${column}`, collation]));
  const table = async (name: string): Promise<StoredObject[]> => {
    const statement = (await query(`SHOW CREATE TABLE ${quoted(name)}`))[0]?.[1] ?? '';
    return tableObjects(name, statement, (column) => collations.get(`${name}\0${column}`));
  };
  const objects: StoredObject[] = [];
  const listed = await query('SHOW FULL TABLES');
  for (const [name, kind] of listed) {
    if (!name || kind === 'VIEW') continue;
    const found = await unlessDenied(kind === 'SEQUENCE' ? sequence(query, name) : table(name));
    objects.push(...(found ?? [{ type: 'table', name, hash: '' }]));
  }
  return objects;
};

/** Errors that say nothing about the view. */
const interruption = /TIMEOUT|INTERRUPTED|DEADLOCK|SHUTDOWN|KILLED|READ_ONLY/;

const isBrokenView = (query: Query, name: string): Promise<boolean> =>
  unlessDenied(query(`SELECT * FROM ${quoted(name)} LIMIT 0`)).then(
    () => false,
    (error: unknown) => {
      if (!(error instanceof Error && 'sqlState' in error)) throw error;
      return !interruption.test(errorCodeOf(error) ?? '');
    },
  );

const views = async (query: Query): Promise<StoredObject[]> => {
  const rows = await query(`SELECT table_name, view_definition, check_option, security_type, definer
    FROM information_schema.views WHERE table_schema = DATABASE()`);
  const objects: StoredObject[] = [];
  for (const [name, text, ...options] of rows) {
    if (!name) continue;
    const hash = text ? digestOf(withoutJoinBrackets(withoutIntroducers(text)), ...options) : '';
    objects.push({ type: 'view', name, hash, ...((await isBrokenView(query, name)) && { isBroken: true }) });
  }
  return objects;
};

/** The client that loads a dump may drop comments and change white space. */
const bodyOf = (text: string | null | undefined): string | undefined =>
  text
    ?.replaceAll('\r\n', '\n')
    .replace(
      /('(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`[^`]*`)|(?:\s|(?:--(?=\s)|#)[^\n]*|\/\*(?!M?!).*?\*\/)+/gs,
      (_, literal) => literal ?? ' ',
    )
    .trim();

const triggers = async (query: Query): Promise<StoredObject[]> => {
  const rows =
    await query(`SELECT event_object_table, trigger_name, action_statement, action_timing, event_manipulation, definer
    FROM information_schema.triggers WHERE event_object_schema = DATABASE()`);
  return rows.map(([table, name, body, ...options]) => ({
    type: 'trigger',
    name: `${table}.${name}`,
    parent: table ?? '',
    hash: body ? digestOf(bodyOf(body), ...options) : '',
  }));
};

const routines = async (query: Query): Promise<StoredObject[]> => {
  const rows =
    await query(`SELECT routine_name, routine_definition, routine_type, is_deterministic, sql_data_access, security_type, definer
    FROM information_schema.routines WHERE routine_schema = DATABASE() ORDER BY routine_type`);
  const parameters = Map.groupBy(
    await query(`SELECT specific_name, parameter_mode, parameter_name, dtd_identifier FROM information_schema.parameters
      WHERE specific_schema = DATABASE() ORDER BY routine_type, ordinal_position`),
    ([name]) => name,
  );
  // A function and a procedure may share a name.
  return [...Map.groupBy(rows, ([name]) => name ?? '')].map(([name, same]) => {
    const definitions = same.map(([, body, ...options]) => [bodyOf(body), options]);
    const isReadable = same.every(([, body]) => body);
    return { type: 'routine', name, hash: isReadable ? digestOf(definitions, parameters.get(name)) : '' };
  });
};

/** STARTS is left out, because it defaults to the time of creation. Disabling an event also sets its definer. */
const events = async (query: Query): Promise<StoredObject[]> => {
  const rows =
    await query(`SELECT event_name, status, definer, event_definition, execute_at, interval_value, interval_field, ends, on_completion
    FROM information_schema.events WHERE event_schema = DATABASE()`);
  return rows.map(([name, status, definer, body, ...schedule]) => ({
    type: 'event',
    name: name ?? '',
    hash: digestOf(bodyOf(body), ...schedule),
    access: digestOf(status, definer),
  }));
};

const settings = async (query: Query): Promise<StoredObject[]> => [
  { type: 'setting', name: 'collation', hash: digestOf(await query('SELECT @@collation_database')) },
];

/** Without the privilege, the server leaves these types out of its lists and reports no error. */
const revealedBy = {
  SELECT: ['table', 'key', 'counter', 'view'],
  TRIGGER: ['trigger'],
  EVENT: ['event'],
  'ALTER ROUTINE': ['routine'],
};

export const mysqlObjects = async (query: Query): Promise<ObjectList> => {
  await query(
    "SET sql_mode = '', sql_quote_show_create = 1, time_zone = '+00:00', sql_select_limit = 18446744073709551615",
  );
  const has = await ownPrivileges(query);
  const grants = await mysqlGrants(query);
  let objects = grants ?? [];
  for (const list of [tables, views, triggers, routines, events, settings])
    objects = objects.concat(await list(query));
  const missing = Object.entries(revealedBy).filter(([privilege]) => !has(privilege));
  const isUnread = (type: string): boolean =>
    objects.some((one) => one.type === type && !one.hash && !one.isBroken);
  if (!grants) missing.push(['SELECT ON mysql.*', ['grant']]);
  if (isUnread('view')) missing.push(['SHOW VIEW', []]);
  if (isUnread('routine')) missing.push(['SHOW_ROUTINE / SELECT ON mysql.proc', []]);
  return {
    objects,
    unknown: missing.map(([privilege]) => privilege),
    hiddenTypes: missing.flatMap(([, types]) => types),
  };
};
