/** Tries a delivery on a temporary table, which has the real types, collations and checks, and vanishes with the session. */
import type { Part, Problem } from '../port.ts';
import type { Table } from './describe.ts';
import { insertAll } from './insert-all.ts';
import { layoutOf, maxProblems } from './insert-batch.ts';
import { liveDeliveries } from './ledger.ts';
import { presentRows } from './read-back.ts';
import type { Session } from './session.ts';
import { copyRows, createCopy } from './temporary-copy.ts';
import { deleteRows, leniently } from './undo.ts';

const trialTable = 'perennial_trial';

export const rehearse = async (
  session: Session,
  table: Table,
  parts: readonly Part[],
  replaced: readonly string[],
): Promise<Problem[]> => {
  await createCopy(session, table.name, trialTable);
  await leniently(session, () => copyRows(session, table, table.name, trialTable));
  for (const delivery of await liveDeliveries(session, replaced)) {
    if (delivery.table !== table.name) continue;
    const inCopy = { ...delivery, table: trialTable };
    for await (const present of presentRows(session, inCopy)) await deleteRows(session, inCopy, present);
  }
  const problems: Problem[] = [];
  for (const part of parts) {
    const layout = { ...layoutOf(table, part.columns), table: trialTable };
    for await (const found of insertAll({ session, table, layout }, part.batches(0))) {
      await session.query('COMMIT');
      problems.push(...found.problems);
      if (problems.length >= maxProblems) return problems;
    }
  }
  return problems;
};
