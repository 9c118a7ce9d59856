import { explained } from '@perennial/domain/delivery/migration/message';
import { SourceError } from '../../source-error.ts';
import type { DeliveryPort, Part, Problem } from '../port.ts';
import { nextNumber, readTables, type Table } from './describe.ts';
import { insertAll, insertInTurns } from './insert-all.ts';
import { type Inserted, type Into, layoutOf } from './insert-batch.ts';
import {
  beginDelivery,
  createLedger,
  type Delivery,
  lastKey,
  liveDeliveries,
  recordBatch,
} from './ledger.ts';
import { isCounter } from './mirror-column.ts';
import { readBack } from './read-back.ts';
import { countDangling, orphans, referenceFinder } from './references.ts';
import { holdAsSecond, type Session } from './session.ts';

export const tableNamed = (tables: readonly Table[], name: string): Table => {
  const table = tables.find((one) => one.name === name);
  if (!table) throw new SourceError(explained('deliver.gone', { name }), 'ER_NO_SUCH_TABLE');
  return table;
};

/** Records all tables as they are before the first row is written. */
const begin = async (session: Session, run: string, parts: readonly Part[], tables: readonly Table[]) => {
  await createLedger(session);
  const isOf = (part: Part) => (one: Delivery) => one.table === part.table && one.entry === part.entry;
  const begun = await liveDeliveries(session, [run]);
  const referencesTo = referenceFinder(
    tables,
    parts.flatMap(({ references }) => references),
  );
  for (const part of parts.filter((one) => !begun.some(isOf(one)))) {
    const { entry, origin, references, isLive } = part;
    const table = tableNamed(tables, part.table);
    await beginDelivery(session, run, {
      ...layoutOf(table, part.columns),
      entry,
      origin,
      references,
      isLive,
      ...(table.catalog.some(isCounter) && { counter: await nextNumber(session, table.name) }),
      dangling: await countDangling(session, table, referencesTo(table)),
    });
  }
  const all = await liveDeliveries(session, [run]);
  return parts.flatMap((part) =>
    all.filter(isOf(part)).map((delivery) => ({ part, table: tableNamed(tables, part.table), delivery })),
  );
};

const writePart = async (into: Into, second: Session, part: Part, delivery: Delivery): Promise<Problem[]> => {
  const commit = async (session: Session, { stored, problems }: Inserted): Promise<Problem[]> => {
    if (problems.length > 0) {
      await session.query('ROLLBACK');
      return problems;
    }
    await recordBatch(session, delivery, stored);
    await session.query('COMMIT');
    delivery.rows += stored.length;
    return [];
  };
  const batches = part.batches(delivery.rows, await lastKey(into.session, delivery));
  if (delivery.keys > 0) return insertInTurns(into, second, batches, commit);
  for await (const inserted of insertAll(into, batches)) {
    const problems = await commit(into.session, inserted);
    if (problems.length > 0) return problems;
  }
  return [];
};

export const write = async (
  session: Session,
  run: string,
  parts: readonly Part[],
  second: Session,
): ReturnType<DeliveryPort['write']> => {
  const { tables } = await readTables(session);
  const work = await begin(session, run, parts, tables);
  const deliveries = work.map(({ delivery }) => delivery);
  // An earlier attempt's rows may have changed since, and rows without a key are compared before they reach their table.
  const verified = deliveries.filter(({ rows, keys }) => rows === 0 && keys > 0);
  await holdAsSecond(second, run);
  for (const { part, table, delivery } of work) {
    const problems = await writePart({ session, table, layout: delivery }, second, part, delivery);
    if (problems.length > 0) return { problems, tables: [] };
  }
  return {
    // While the source is in use, a parent may only be late. The cutover checks its keys itself.
    problems: await orphans(
      session,
      tables,
      deliveries.filter(({ isLive }) => !isLive),
    ),
    tables: await readBack(session, deliveries, { verified }),
  };
};
