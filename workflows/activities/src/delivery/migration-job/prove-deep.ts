/** `migrate prove --deep`: every row of the source against the target, as both are now. */
import type { Difference } from '@perennial/connectors/database/checksum/find-differences';
import { listLaterWrites } from '@perennial/connectors/database/delta/reverse/later-writes';
import { type Comparison, compareSides } from '@perennial/connectors/database/verify/compare-sides';
import { notWrittenByUsers } from '@perennial/connectors/database/verify/verify-since';
import { describe, rowsIn, summaryOf } from '@perennial/connectors/database/verify/verify-table';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, evidenceIn, msg, multiline } from '@perennial/messages/message';
import type { OpenRun } from '../migration/run-context.ts';
import { type InService, jobsOf } from './prove-jobs.ts';

type Outcome = Omit<CheckResult, 'level' | 'id'>;

/** Rows named in the evidence; all are counted. */
const named = 20;

const unequal = (code: 'proof.rowsDiffer' | 'proof.sourceInUse', found: readonly Difference[]): Outcome => {
  const head = evidenceOf(code, { summary: summaryOf(found, 0) });
  return {
    verdict: 'failed',
    ...asEvidence(multiline([evidenceIn(head), ...found.slice(0, named).map(describe)])),
  };
};

const equal = ({ sourceRows: rows, quarantined, differences }: Comparison): Outcome => {
  const counts = { rows, quarantined: quarantined.length };
  const head =
    differences.length === 0
      ? evidenceOf('proof.equal', counts)
      : evidenceOf('proof.equalButLaterWrites', { ...counts, written: rowsIn(differences) });
  const listed = quarantined
    .slice(0, named)
    .map((key) => msg('proof.quarantinedRow', { key: key.join(', ') }));
  return { verdict: 'passed', ...asEvidence(multiline([evidenceIn(head), ...listed])) };
};

/** Reverse replication into a view's tables changes the view, and the affected rows are unknown. */
const isViewOfLaterWrites = async (run: OpenRun, view: string): Promise<boolean> => {
  const { tables } = await run.sourceInfo();
  if (!tables.find(({ name }) => name === view)?.view) return false;
  return (await listLaterWrites(run.target, { run: run.run, state: 'carried', limit: 1 })).length > 0;
};

export const proveDeep = async (
  run: OpenRun,
  inService: InService,
): Promise<(CheckResult & { table: string })[]> => {
  const results = [];
  for await (const job of jobsOf(run, inService)) {
    const compared = await compareSides(job);
    const found = inService ? await notWrittenByUsers(job, compared.differences) : compared.differences;
    let outcome = equal(compared);
    const view = job.spec.table;
    if (found.length > 0 && inService && (await isViewOfLaterWrites(run, view)))
      outcome = { verdict: 'inconclusive', ...evidenceOf('proof.viewChanged', { view }) };
    else if (found.length > 0)
      outcome = unequal(inService || run.plan.loadOnly ? 'proof.rowsDiffer' : 'proof.sourceInUse', found);
    else if (compared.truncated)
      outcome = { verdict: 'inconclusive', ...evidenceOf('proof.tooManyLaterWrites', {}) };
    results.push({ level: 'L2' as const, id: 'deep', table: job.name, ...outcome });
  }
  return results;
};
