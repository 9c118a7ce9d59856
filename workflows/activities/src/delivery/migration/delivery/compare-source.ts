/** `prove --deep` once the mirror is empty: maps the source again and compares it with MySQL, in temporary tables. */
import { copyDelivered, copyExisting, createBare } from '@perennial/connectors/database/delivery/mirror';
import type { DeliveryPort, MirrorTable } from '@perennial/connectors/database/delivery/port';
import { contentText } from '@perennial/connectors/database/delivery/staged-rows';
import { totalsOf } from '@perennial/connectors/database/ledger/totals';
import { copyIn } from '@perennial/connectors/database/load/copy-in';
import { encodeLine } from '@perennial/connectors/database/postgres/copy-text/encode';
import { identList, qualified } from '@perennial/connectors/database/postgres/identifier';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { targetLookupsOf } from '@perennial/domain/delivery/migration/expression/lookup';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { openTable } from '../open-table.ts';
import type { TableCheck } from '../record-measured.ts';
import type { OpenRun } from '../run-context.ts';

const { signal } = new AbortController();
const delivered = 'pg_temp.perennial_delivered';
const mappedOf = (write: number): string => `pg_temp.perennial_mapped_${write}`;

/** Returns the number of source rows. */
const mapSource = async (
  { source, target }: OpenRun,
  { spec, mapper, writes }: Awaited<ReturnType<typeof openTable>>,
): Promise<number> => {
  let read = 0;
  for await (const batch of source.read(spec, {}, signal)) {
    const lines = new Map(writes.map(({ table }): [string, string[]] => [table, []]));
    batch.each((row) => {
      const outcome = mapper.map(row);
      if (outcome.kind !== 'written') return;
      lines.get(writes[0].table)?.push(encodeLine(outcome.row));
      for (const split of outcome.splits) lines.get(split.into)?.push(encodeLine(split.row));
    });
    for (const [i, { table, columns }] of writes.entries()) {
      const copy = copyIn(target, `${mappedOf(i)} (${identList(columns)})`);
      await copy.write(Buffer.from(lines.get(table)?.join('') ?? ''));
      await copy.end();
    }
    read += batch.length;
  }
  return read;
};

/** Every delivered row must come from a source row, and the source must have as many rows as the load accounted for. After a cutover, that holds only for the rows that nobody has written since. */
export const compareSource = async (
  open: OpenRun,
  port: DeliveryPort,
  tables: readonly MirrorTable[],
  fixed: ReadonlyMap<string, number>,
): Promise<TableCheck[]> => {
  const { target, plan } = open;
  const parts = (await port.delivered()).filter(({ run }) => run === open.run);
  const lookedUp = plan.tables.flatMap(targetLookupsOf).map(({ table }) => table);
  for (const table of tables.filter(({ name }) => lookedUp.includes(name))) {
    const into = qualified('pg_temp', table.name);
    await copyDelivered(
      target,
      delivered,
      table,
      parts.filter((part) => part.table === table.name),
    );
    await createBare(target, into, table);
    await copyExisting(target, port, table, { into, without: delivered });
  }
  const run = { ...open, liveSchema: 'pg_temp' };
  const results: TableCheck[] = [];
  for (const { name, read } of await totalsOf(target, run.run)) {
    const opened = await openTable(run, name);
    const writes = opened.writes.flatMap((write) =>
      tables.filter((table) => table.name === write.table).map((table) => ({ ...write, table })),
    );
    for (const [i, { table }] of writes.entries()) await createBare(target, mappedOf(i), table);
    const rows = await mapSource(run, opened);
    let [unmatched, untouched] = [0, 0];
    for (const [i, { table, columns }] of writes.entries()) {
      await copyDelivered(
        target,
        delivered,
        table,
        parts
          .filter((part) => part.table === table.name && part.entry === name)
          .map((part) => (plan.loadOnly ? part : { ...part, read: part.untouched })),
      );
      const content = `SELECT ${contentText(table, 't', columns)} FROM`;
      const [count] = await textRows(
        target,
        `SELECT count(*), (SELECT count(*) FROM ${delivered}) FROM (${content} ${delivered} t EXCEPT ALL ${content} ${mappedOf(i)} t) unmatched`,
      );
      unmatched = Math.max(unmatched, Number(count?.[0]));
      untouched += Number(count?.[1]);
    }
    // Corrections of quarantined rows were removed with the other staged values.
    const counts = { rows, read: Number(read), unmatched, fixed: fixed.get(name) ?? 0 };
    const verdict =
      (rows === counts.read || !plan.loadOnly) && unmatched <= counts.fixed ? 'passed' : 'failed';
    const evidence = plan.loadOnly
      ? evidenceOf('deliver.deep', counts)
      : evidenceOf('deliver.deepLive', { rows: untouched, unmatched, fixed: counts.fixed });
    results.push({ level: 'L2', id: 'deep', table: name, verdict, ...evidence });
  }
  return results;
};
