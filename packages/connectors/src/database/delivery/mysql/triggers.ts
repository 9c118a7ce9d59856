/** Each table of the target gets three triggers. They refuse users' writes while the gate is closed, and log them while it is open. */
import { freeze, triggersIn } from '../../cutover/freeze-mysql.ts';
import { triggerName } from '../../delta/source/trigger-log.ts';
import { alterMysql } from '../../delta/source/when-unlocked.ts';
import { tablesIn } from '../../mysql/catalog.ts';
import { ident, literal } from '../../mysql/identifier.ts';
import type { CatalogColumn } from '../../mysql/kinds.ts';
import { isOwnObject } from '../../own-objects.ts';
import type { Cascade, CutoverPort, Gate, Write } from '../cutover-port.ts';
import { readTables, type Table } from './describe.ts';
import { forever, gateColumns, readGate, switchedRuns } from './gate.ts';
import { createLedger, createTable, cutoverLedger } from './ledger.ts';
import type { Session } from './session.ts';
import { quoted, valueSql } from './values.ts';

export const logTable = 'perennial_change_target';

const logColumns =
  'id bigint AUTO_INCREMENT PRIMARY KEY, table_name varchar(64) NOT NULL, row_key text NOT NULL, op varchar(6) NOT NULL';

const events = ['insert', 'update', 'delete'] as const;
type Event = (typeof events)[number];
type Row = 'NEW' | 'OLD';
type Logging = Pick<Gate, 'followed' | 'cascades'>;

const nameOf = (table: string, event: Event): string => triggerName('target', table, `gate_${event}`);

/** The first read takes no lock, so that a refused transaction which stays open cannot hold up the switch. */
const gateSql = `DECLARE perennial_until double;
  SELECT closed_until INTO perennial_until FROM perennial_gate WHERE id = 1;
  IF perennial_until <= UNIX_TIMESTAMP() THEN
    SELECT closed_until INTO perennial_until FROM perennial_gate WHERE id = 1 LOCK IN SHARE MODE;
  END IF;
  IF perennial_until > UNIX_TIMESTAMP() THEN
    SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'this system is not in service, and a migration refuses its writes';
  END IF;`;

/** A trigger runs in its writer's time zone. */
const loggedValue = (column: CatalogColumn, row: Row): string => {
  const name = `${row}.${ident(column.name)}`;
  const value =
    column.dataType === 'timestamp'
      ? `TIMESTAMP'1970-01-01 00:00:00' + INTERVAL UNIX_TIMESTAMP(${name}) SECOND`
      : valueSql(column, name);
  return `CONVERT(${value} USING utf8mb4)`;
};

/** A table that is not followed logs only what may cascade, without a key. */
const logSql = ({ name, key, catalog }: Table, { followed, cascades }: Logging, event: Event): string => {
  const isFollowed = followed.includes(name);
  const own = cascades.filter(({ table }) => table === name);
  const valuesOf = (names: readonly string[], row: Row): string =>
    `JSON_ARRAY(${names.flatMap((one) => catalog.filter((column) => column.name === one)).map((column) => loggedValue(column, row))})`;
  const keyColumns = isFollowed ? key : [];
  const log = (row: Row, op: Write['op']): string =>
    `INSERT INTO ${logTable} (table_name, row_key, op) VALUES (${literal(name)}, ${valuesOf(keyColumns, row)}, '${op}');`;
  if (!isFollowed && own.length === 0) return '';
  if (event === 'delete') return log('OLD', 'delete');
  const put = isFollowed ? log('NEW', 'put') : '';
  if (event === 'insert') return put;
  const watched = [...keyColumns, ...own.flatMap(({ references }) => references)];
  const [before, after] = (['OLD', 'NEW'] as const).map((row) => `CAST(${valuesOf(watched, row)} AS BINARY)`);
  return `IF ${before} <> ${after} THEN ${log('OLD', 'rekey')} END IF; ${put}`;
};

/** Only a BEFORE trigger can refuse a write to a table without transactions. Only an AFTER trigger knows a new row's number. */
const createSql = (table: Table, logging: Logging, event: Event): string =>
  `CREATE TRIGGER ${ident(nameOf(table.name, event))} ${logging.followed.includes(table.name) ? 'AFTER' : 'BEFORE'} ${event}
  ON ${ident(table.name)} FOR EACH ROW
  IF @perennial_writes IS NULL THEN BEGIN ${gateSql} ${logSql(table, logging, event)} END; END IF`;

const readCascades = async ({ query, database }: Session): Promise<Cascade[]> => {
  const rules = await query(
    `SELECT TABLE_NAME, CONSTRAINT_NAME, DELETE_RULE, UPDATE_RULE FROM information_schema.REFERENTIAL_CONSTRAINTS
     WHERE CONSTRAINT_SCHEMA = ${literal(database)} AND UNIQUE_CONSTRAINT_SCHEMA = CONSTRAINT_SCHEMA`,
  );
  const columns = await query(
    `SELECT TABLE_NAME, CONSTRAINT_NAME, COLUMN_NAME, REFERENCED_TABLE_NAME, REFERENCED_COLUMN_NAME FROM information_schema.KEY_COLUMN_USAGE
     WHERE ${tablesIn(database)} AND REFERENCED_TABLE_NAME IS NOT NULL ORDER BY ORDINAL_POSITION`,
  );
  const byKey = Map.groupBy(columns, ([table, name]) => `${table}\0${name}`);
  const acts = (rule?: string | null): boolean => rule !== 'RESTRICT' && rule !== 'NO ACTION';
  return rules.flatMap(([child, name, onDelete, onUpdate]): Cascade[] => {
    if (!acts(onDelete) && !acts(onUpdate)) return [];
    const key = byKey.get(`${child}\0${name}`) ?? [];
    const reference = {
      child: child ?? '',
      columns: key.map((row) => row[2] ?? ''),
      table: key[0]?.[3] ?? '',
      references: key.map((row) => row[4] ?? ''),
    };
    const action = onDelete === 'CASCADE' ? 'delete' : 'update';
    return [{ ...reference, ...(acts(onDelete) && { onDelete: action }), onUpdate: acts(onUpdate) }];
  });
};

/** The table of each of these triggers. */
const installed = async ({ client, database }: Session): Promise<Map<string, string>> =>
  new Map(
    (await triggersIn(client, database)).flatMap(({ name, table }) =>
      name.startsWith('perennial_target_') ? [[name, table] as const] : [],
    ),
  );

const drop = ({ client }: Session, table: string, name: string): Promise<void> =>
  alterMysql(client, { table, sql: `DROP TRIGGER IF EXISTS ${ident(name)}` });

/** `onGap` comes before a table's triggers, so that an interruption cannot hide the gap. */
const install = async (
  session: Session,
  logging: Logging,
  isWanted: (table: string) => boolean,
  onGap?: (table: string) => Promise<unknown>,
): Promise<void> => {
  const existing = await installed(session);
  const lacking = (
    await session.query("SHOW FULL TABLES WHERE Table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')")
  )
    .map(([name]) => name ?? '')
    .filter(
      (name) =>
        !isOwnObject(name) &&
        isWanted(name) &&
        events.some((event) => existing.get(nameOf(name, event)) !== name),
    );
  if (lacking.length === 0) return;
  for (const table of (await readTables(session, lacking)).tables) {
    await onGap?.(table.name);
    for (const event of events) {
      const on = existing.get(nameOf(table.name, event));
      if (on === table.name) continue;
      // A table that is renamed takes its triggers along.
      if (on !== undefined) await drop(session, on, nameOf(table.name, event));
      await alterMysql(session.client, { table: table.name, sql: createSql(table, logging, event) });
    }
  }
};

/** The gate goes last, so that an interrupted removal is found and repeated. */
const remove = async (session: Session): Promise<void> => {
  for (const [name, table] of await installed(session)) await drop(session, table, name);
  for (const table of [logTable, 'perennial_gate'])
    await alterMysql(session.client, { table, sql: `DROP TABLE IF EXISTS ${table}` });
};

export const triggerMethods = (
  session: Session,
  run: string,
): Pick<CutoverPort, 'fence' | 'repair' | 'release'> => {
  const { query, client, database } = session;
  return {
    async fence(followed, replaced) {
      const [inService] = await switchedRuns(session);
      if (inService !== undefined) return inService;
      const other = await readGate(session);
      // An open gate has been lifted by hand.
      if (other && other.run !== run && !replaced.includes(other.run) && other.closedForMs > 0)
        return other.run;
      if (other) await remove(session);
      const logging = { followed: [...followed], cascades: await readCascades(session) };
      await createLedger(session, cutoverLedger);
      await createTable(session, logTable, logColumns);
      await createTable(session, 'perennial_gate', gateColumns);
      await query(
        `INSERT INTO perennial_gate VALUES (1, ${quoted(run)}, 'loading', ${forever}, 0, ${quoted(JSON.stringify(logging))})`,
      );
      await install(session, logging, () => true);
      return undefined;
    },
    async repair() {
      const gate = await readGate(session);
      if (gate?.run !== run) return;
      // A live system may create and drop tables of its own, which need triggers only for a freeze.
      const isWanted = (name: string): boolean =>
        gate.closedForMs > 0 ||
        gate.followed.includes(name) ||
        gate.cascades.some(({ table }) => table === name);
      await install(session, gate, isWanted, (table) =>
        query(`INSERT INTO ${logTable} (table_name, row_key, op) VALUES (${quoted(table)}, '[]', 'all')`),
      );
    },
    async release() {
      const gate = await readGate(session);
      if (gate?.run !== run) return;
      if (gate.phase === 'rolled-back') await freeze(client, database);
      await remove(session);
    },
  };
};
