/** Full verification of a table. Saves the result, so that `verifyTouched` need only read later writes. */
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { settledUpTo } from '../delta/reverse/later-writes.ts';
import { createLedger } from '../ledger/tables.ts';
import { sumsOf } from '../ledger/totals.ts';
import { inSnapshot, inTransaction } from '../ledger/transaction.ts';
import { forgetVerified, laterRows, madeOf, saveVerified, type Untouched } from '../ledger/verified.ts';
import { textRows } from '../postgres/session.ts';
import { accountsCheck, checksFromSums, compareSums, type Sums, type VerifyTable } from './verify-table.ts';

type Proven = { since: string; tables: Map<string, Untouched> };

/** Undefined if anything differs or the table has no usable `xmin`. */
const provenBy = async (job: VerifyTable, sums: Sums): Promise<Proven | undefined> => {
  const { target, schema, writes, signal } = job;
  if ('notEnded' in sums || accountsCheck(sums.totals, sums.compared[0]?.rows ?? 0).verdict !== 'passed')
    return undefined;
  const since = await settledUpTo(target);
  const tables: Proven['tables'] = new Map();
  for (const { table, columns, upsertKey, shared } of writes) {
    const compared = sums.compared.find((one) => one.table === table);
    const made = await madeOf(target, schema, table);
    if (compared === undefined || compared.differing.length > 0 || made === undefined) return undefined;
    const { expected } = compared;
    const spec = {
      schema,
      table,
      columns,
      shared,
      keyColumns: upsertKey.length,
      buckets: expected.sums.length,
    };
    // An older open transaction anywhere on the server lowers `since`, so verified rows can count as later.
    const later = await laterRows(target, { ...spec, signal }, since);
    if (later === undefined) return undefined;
    tables.set(table, { rows: later.untouched, sums: expected.without(later.sums), madeOf: made });
  }
  return { since, tables };
};

/** Saves the result unless changes were applied meanwhile, whose deletes it would not reflect. */
const note = async (job: VerifyTable, proven: Proven, sums: Exclude<Sums, { notEnded: unknown }>) => {
  const { target, run, name } = job;
  await inTransaction(target, async () => {
    await textRows(
      target,
      'SELECT FROM perennial.copy_table WHERE run = $1 AND name = $2 FOR NO KEY UPDATE',
      [run, name],
    );
    const now = await sumsOf(
      target,
      run,
      name,
      job.writes.map(({ table }) => table),
    );
    const same = sums.compared.every(({ table, expected }) => {
      const there = now?.get(table);
      return there !== undefined && expected.differing(there).length === 0;
    });
    if (same) await saveVerified(target, { run, name }, proven);
  });
};

export const verifyWhole = async (job: VerifyTable): Promise<CheckResult[]> => {
  const { target } = job;
  await createLedger(target);
  await forgetVerified(target, job);
  const { sums, proven } = await inSnapshot(target, async () => {
    const compared = await compareSums(job);
    return { sums: compared, proven: await provenBy(job, compared) };
  });
  if (proven !== undefined && !('notEnded' in sums)) await note(job, proven, sums);
  return checksFromSums(job, sums);
};
