/** Removes delivered rows in one transaction, after saving them. */

import { hazardFindings } from '@perennial/domain/delivery/migration/check/delivery';
import { explained } from '@perennial/domain/delivery/migration/message';
import { withRemedy } from '@perennial/domain/input/advice';
import { ident } from '../../mysql/identifier.ts';
import { inBatches } from '../batches.ts';
import type { DeliveryPort, Problem } from '../port.ts';
import { nextNumber } from './describe.ts';
import { insertSql } from './insert-sql.ts';
import { inspect } from './inspect.ts';
import { countListed, type Delivery, deliveries, liveDeliveries } from './ledger.ts';
import { type Present, presentRows, readBack } from './read-back.ts';
import { referrers } from './references.ts';
import { exactly, type Layout, withoutDigest } from './rows.ts';
import { hasCode, type Session } from './session.ts';
import { quoted } from './values.ts';

/** For copying rows that MySQL already holds, which strict mode might refuse. */
export const leniently = async ({ query }: Session, work: () => Promise<unknown>): Promise<void> => {
  await query("SET @strict = @@sql_mode, sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'");
  await work();
  await query('SET sql_mode = @strict');
};

export const deleteRows = async (
  { query }: Session,
  layout: Layout,
  { listed, found }: Present,
): Promise<void> => {
  const from = `DELETE FROM ${ident(layout.table)} WHERE`;
  const keys: string[] = [];
  for (const [key, count] of found) {
    const copies = listed.get(key)?.copies ?? 0;
    if (count <= copies) keys.push(key);
    // Somebody else's row is identical to a delivered one.
    else await query(`${from} ${exactly(layout, [key])[0]} LIMIT ${copies}`);
  }
  for (const where of exactly(layout, keys)) await query(`${from} ${where}`);
};

const changes = async (session: Session, of: readonly Delivery[], locking: boolean): Promise<Problem[]> => {
  const problems: Problem[] = [];
  for (const { table, rows, changed, missing, keys } of await readBack(session, of, { locking })) {
    if (changed + missing === 0) continue;
    // If all rows are gone, as after a reinstallation, nothing can be lost. Without a key, a changed row looks deleted.
    const isGone =
      missing === rows &&
      (keys.length > 0 || (await session.number(`SELECT COUNT(*) FROM ${ident(table)}`)) < rows);
    if (!isGone)
      problems.push({
        table,
        kind: 'changed',
        text: explained('deliver.inUse', { table, changed, missing, keys: keys.join(', ') || '-' }),
      });
  }
  return problems;
};

/** A trigger may have been added since the delivery. */
const sideEffects = async (session: Session, of: readonly Delivery[]): Promise<Problem[]> => {
  if (of.length === 0) return [];
  const hazards = hazardFindings(await inspect(session, [...new Set(of.map(({ table }) => table))]));
  const errors = hazards.filter(({ level }) => level === 'error');
  return errors.length > 0
    ? errors.map((finding) => ({ table: '', kind: 'unsafe', text: withRemedy(finding) }))
    : referrers(session, of);
};

export const obstacles = async (session: Session, runs: readonly string[]): Promise<Problem[]> => {
  const of = await liveDeliveries(session, runs);
  return [...(await changes(session, of, false)), ...(await sideEffects(session, of))];
};

const saveAndDelete = async (session: Session, delivery: Delivery, by: string): Promise<void> => {
  const names = quoted(delivery.columns.map(({ name }) => name).join('\t'));
  let first = 0;
  for await (const present of presentRows(session, delivery)) {
    for await (const rows of inBatches([present.rows.map((row) => withoutDigest(delivery, row))])) {
      await session.query(
        `INSERT INTO perennial_removed_rows VALUES (${delivery.id}, ${first}, ${names}, ${quoted(rows.join('\n'))})`,
      );
      first += rows.length;
    }
    await deleteRows(session, delivery, present);
  }
  await session.query(`UPDATE perennial_delivery SET removed_by = ${quoted(by)} WHERE id = ${delivery.id}`);
};

const restore = async ({ query }: Session, delivery: Delivery): Promise<void> => {
  const saved = `FROM perennial_removed_rows WHERE delivery = ${delivery.id}`;
  for (const [first] of await query(`SELECT first_row ${saved} ORDER BY 1`)) {
    const [batch] = await query(`SELECT content ${saved} AND first_row = ${first}`);
    await query(insertSql({ ...delivery, sent: delivery.columns.length }, (batch?.[0] ?? '').split('\n')));
  }
  await query(`DELETE ${saved}`);
  await query(`UPDATE perennial_delivery SET removed_by = NULL WHERE id = ${delivery.id}`);
};

export const remove = async (
  session: Session,
  runs: readonly string[],
  by: string,
  restored: readonly Delivery[] = [],
): Promise<Problem[]> => {
  const of = await liveDeliveries(session, runs);
  // This creates temporary tables, which MySQL 5.7 with GTIDs refuses inside a transaction.
  const problems = await sideEffects(session, of);
  await session.query('BEGIN');
  problems.push(...(await changes(session, of, true)));
  if (problems.length === 0) {
    for (const delivery of of) await saveAndDelete(session, delivery, by);
    for (const delivery of restored)
      await restore(session, delivery).catch((error: unknown) => {
        if (!hasCode(error, 'ER_DUP_ENTRY')) throw error;
        const { table } = delivery;
        problems.push({ table, kind: 'taken', text: explained('deliver.keyTaken', { table }) });
      });
  }
  await session.query(problems.length === 0 ? 'COMMIT' : 'ROLLBACK');
  return problems;
};

export const undo = async (session: Session, run: string): ReturnType<DeliveryPort['undo']> => {
  const all = await deliveries(session);
  const own = all.filter((one) => one.run === run);
  // Restoring this run's predecessor beside its successor would double the rows.
  if (own.some(({ removedBy }) => removedBy !== null && removedBy !== run))
    return { problems: [], savedRows: 0 };
  const replaced = all.filter((one) => one.run !== run && one.removedBy === run);
  const problems = await remove(session, [run], run, replaced);
  if (problems.length > 0) return { problems, savedRows: 0 };
  // The server raises a counter that would be below the remaining rows.
  for (const { table, counter } of own)
    if (counter && counter !== (await nextNumber(session, table)))
      await session.query(`ALTER TABLE ${ident(table)} AUTO_INCREMENT = ${BigInt(counter)}`);
  let savedRows = 0;
  for (const delivery of own) savedRows += await countListed(session, delivery);
  return { problems, savedRows };
};
