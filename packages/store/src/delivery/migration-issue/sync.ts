import {
  type IssueKind,
  issuesIn,
  type RunIssue,
  requirementsIn,
} from '@perennial/domain/delivery/migration/issues/rules';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { jobOfRow } from '../../platform/job/row.ts';
import { scheduleJob } from '../../platform/job/write.ts';
import type { IssueRow } from './row.ts';

const idOf = ({ tenant, no }: MigrationRecord, { kind, about }: RunIssue): string =>
  `${tenant}/${no}/${kind}/${about}`;

/** Returns a queued row for a new or recurring issue, or undefined for an unchanged one. */
const rowOf = (
  record: MigrationRecord,
  issue: RunIssue,
  known: IssueRow | undefined,
  at: number,
): IssueRow | undefined => {
  if (known && !known.gone) return undefined;
  const { tenant, customer, site, no } = record;
  return {
    _id: idOf(record, issue),
    tenant,
    customer,
    site,
    no,
    issue,
    time: (known?.time ?? 0) + 1,
    gone: false,
    state: 'queued',
    dueAt: at,
    attempts: 0,
  };
};

/**
 * Syncs a run's issues in the transaction that writes the run. Requirement issues last until the plan is
 * replaced or the run ends.
 */
export const syncIssues = async (
  rows: Collections,
  session: Session,
  record: MigrationRecord,
  { plan, at }: { plan?: Plan | undefined; at: number },
): Promise<void> => {
  const { tenant, no } = record;
  const found = await rows.migrationIssues.find({ tenant, no }, { session }).toArray();
  const known = new Map(found.map((row) => [row._id, row]));
  const wanted = [...issuesIn(record), ...(plan ? requirementsIn(record, plan) : [])];
  const ids = new Set(wanted.map((issue) => idOf(record, issue)));
  const looked: readonly IssueKind[] =
    plan || record.outcome !== undefined ? ['finding', 'late', 'requirement'] : ['finding', 'late'];
  const fresh = wanted.flatMap((issue) => rowOf(record, issue, known.get(idOf(record, issue)), at) ?? []);
  const gone = found
    .filter((row) => !row.gone && !ids.has(row._id) && looked.includes(row.issue.kind))
    .map((row): IssueRow => ({ ...row, gone: true, state: 'queued', dueAt: at, attempts: 0 }));
  for (const { _id, ...row } of [...fresh, ...gone]) {
    if (known.has(_id)) await rows.migrationIssues.replaceOne({ _id }, row, { session });
    else await rows.migrationIssues.insertOne({ _id, ...row }, { session });
    await scheduleJob(rows, session, 'migration-issue', jobOfRow({ _id, tenant }), at);
  }
};
