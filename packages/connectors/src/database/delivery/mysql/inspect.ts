/** Finds what would keep a delivery from being written or undone exactly. */

import type { DeliveryFacts } from '@perennial/domain/delivery/migration/check/rules';
import { tablesIn } from '../../mysql/catalog.ts';
import { literal } from '../../mysql/identifier.ts';
import { kindOf } from '../../mysql/kinds.ts';
import { isOwnObject } from '../../own-objects.ts';
import { allGrants, trusts } from '../../probe/inspect-mysql.ts';
import type { DeliveryPort } from '../port.ts';
import { readTables, type Table } from './describe.ts';
import { switchedRuns } from './gate.ts';
import { ledgerTables } from './ledger.ts';
import { isCounter } from './mirror-column.ts';
import type { Session } from './session.ts';

const harmlessCalls =
  /^(if|elseif|and|or|not|in|then|when|ifnull|nullif|coalesce|concat|upper|lower|trim|round|now|current_timestamp|curdate|uuid)$/i;

/** Any function that is not known to be built in might write. */
const mayWrite = (body: string): boolean =>
  /\b(insert|update|delete|replace|call|next)\b/i.test(body) ||
  [...body.matchAll(/([\p{L}\p{N}_$`".]+)\s*\(/gu)].some(([, name]) => !harmlessCalls.test(name ?? ''));

/** Its author has made it skip the sessions of a migration. */
const isGuarded = (body: string): boolean =>
  /^\s*(BEGIN\s+)?IF\s*\(?\s*@perennial_writes\s+IS\s+NULL\s*\)?\s*THEN\b.*\bEND\s+IF\s*;?\s*(END)?\s*$/is.test(
    body,
  );

/** A cutover puts triggers on every table, and creates and drops tables of its own. */
const cutoverPrivileges = ['INSERT', 'UPDATE', 'DELETE', 'CREATE', 'DROP', 'TRIGGER'];

const missingGrants = async ({ client, database }: Session, tables: readonly Table[], cutsOver: boolean) => {
  const allows = await allGrants(client);
  const needs: [string | undefined, string[]][] = [
    // Any table may refer to the delivered rows.
    [undefined, ['SELECT', 'CREATE TEMPORARY TABLES', ...(cutsOver ? cutoverPrivileges : [])]],
    ...ledgerTables.map((name): [string, string[]] => [name, ['CREATE', 'INSERT', 'UPDATE', 'DELETE']]),
    // Without TRIGGER the server hides a table's triggers.
    ...tables.map(({ name, catalog }): [string, string[]] => [
      name,
      ['INSERT', 'DELETE', 'TRIGGER', ...(catalog.some(isCounter) ? ['ALTER'] : [])],
    ]),
  ];
  return needs.flatMap(([table, privileges]) =>
    privileges
      .filter((privilege) => !allows(privilege, database, table))
      .map((privilege) => ({ privilege, table: table ?? '*' })),
  );
};

/** A float is not found again by its printed value. */
const hasUsableKey = ({ key, catalog }: Table): boolean =>
  key.length > 0 && !catalog.some((column) => key.includes(column.name) && kindOf(column) === 'float');

const cutoverFacts = async (
  session: Session,
  tables: readonly Table[],
): Promise<DeliveryFacts['cutover']> => ({
  keyless: tables.flatMap((table) => (hasUsableKey(table) ? [] : table.name)),
  trustsTriggers: await trusts(session.client, await allGrants(session.client)),
  switchedBy: (await switchedRuns(session)).map((run) => run.split('/')[1] ?? run),
});

export const inspect = async (
  session: Session,
  written: readonly string[],
  cutsOver = false,
): ReturnType<DeliveryPort['inspect']> => {
  const { query, database } = session;
  const { tables } = await readTables(session, written);
  const engines = await query(
    `SELECT TABLE_NAME, IF(TABLE_TYPE = 'BASE TABLE', ENGINE, TABLE_TYPE) FROM information_schema.TABLES
     WHERE ${tablesIn(database, written)} AND (TABLE_TYPE = 'SYSTEM VERSIONED'
       OR ENGINE NOT IN (SELECT ENGINE FROM information_schema.ENGINES WHERE TRANSACTIONS = 'YES'))`,
  );
  const triggers = await query(
    `SELECT EVENT_OBJECT_TABLE, TRIGGER_NAME, EVENT_MANIPULATION, ACTION_STATEMENT FROM information_schema.TRIGGERS
     WHERE EVENT_OBJECT_SCHEMA = ${literal(database)} ORDER BY 1, 2`,
  );
  return {
    database,
    missing: await missingGrants(session, tables, cutsOver),
    ...(cutsOver && { cutover: await cutoverFacts(session, tables) }),
    engines: engines.map(([table, engine]) => ({ table: table ?? '', engine: engine ?? '' })),
    triggers: triggers.flatMap(([on, name, event, body]) => {
      const table = tables.find((one) => one.name === on);
      if (!table || isOwnObject(name ?? '') || isGuarded(body ?? '')) return [];
      const onlyFillsRow = event === 'INSERT' && table.key.length > 0 && !!body && !mayWrite(body);
      return { name: `${on}.${name}`, undoable: event === 'UPDATE' || onlyFillsRow };
    }),
  };
};
