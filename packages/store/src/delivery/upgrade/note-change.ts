/** Creates the upgrade's change record and keeps it in sync. */

import { siteRow } from '@perennial/domain/customers/register/site';
import type { ChangeContent, ChangeRecord } from '@perennial/domain/delivery/change/rules';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { contentOfUpgrade, stepAfterUpgrade } from '@perennial/domain/delivery/upgrade/run/change';
import type { UpgradeEventKind, UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { type CheckedStep, verifiedChecks } from '@perennial/domain/delivery/upgrade/site/verified';
import { systemActor } from '@perennial/domain/scope/rules';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { Session } from '../../core/transaction.ts';
import { changesOf } from '../../customers/register/changes-of.ts';
import { registerKey } from '../../customers/register/references.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type Cause, entryOf } from '../../platform/audit/entry.ts';
import type { Flushing } from '../../platform/flow/flush.ts';
import { insertChange } from '../change/insert.ts';
import { type ChangeRow, rowOf } from '../change/row.ts';
import { writeStep } from '../change/write-step.ts';

/** Events that can advance the change record. */
const followed: readonly string[] = [
  'approval-requested',
  'approval-decided',
  'plan-edited',
  'wave-begun',
  'closed',
  'rolled-back',
  'aborted',
] satisfies UpgradeEventKind[];

/** The sites and their modules. Configuration items are listed in each site's own change record. */
const affectedAt = async (
  rows: Collections,
  session: Session,
  tenant: string,
  sites: string[],
): Promise<Pick<ChangeContent, 'sites' | 'modules' | 'items'>> => {
  const _id = { $in: sites.map((site) => registerKey(tenant, 'sites', site)) };
  const found = await rows.registers.find({ _id }, { session }).toArray();
  const modules = [...new Set(found.flatMap(({ row }) => siteRow.parse(row).modules))].toSorted();
  return { sites, modules, items: [] };
};

export const insertEntry = async (
  rows: Collections,
  session: Session,
  cause: Cause,
  run: UpgradeRecord,
  { no, plan, sites }: { no: string; plan: UpgradePlan; sites: string[] },
): Promise<void> => {
  const { tenant, author, openedAt } = run;
  const affected = await affectedAt(rows, session, tenant, sites);
  await insertChange(rows, session, cause, {
    ...contentOfUpgrade(run, plan, affected, false),
    tenant,
    no,
    state: 'open',
    author,
    checks: [],
    openedAt,
    updatedAt: openedAt,
    rev: 1,
  });
};

/** Refreshes the record to match what is being approved: the plan or its sites may have changed. */
const rewrite = async (
  rows: Collections,
  session: Session,
  cause: Cause,
  old: ChangeRow,
  content: ChangeContent,
  at: number,
): Promise<ChangeRow> => {
  const changes = changesOf(old.record, { ...old.record, ...content });
  if (changes.length === 0) return old;
  const record: ChangeRecord = { ...old.record, ...content, updatedAt: at, rev: old.record.rev + 1 };
  const next = rowOf(record, old);
  await rows.changeRecords.replaceOne({ _id: old._id }, next, { session });
  const { no: id, rev } = record;
  await appendAudit(rows, session, [
    entryOf(cause, { type: 'change', id, action: 'change.edited', at, rev, record, changes }),
  ]);
  return next;
};

const stepsOfUpgradedSites = async (
  { siteUpgrades }: Collections,
  session: Session,
  { tenant, no }: UpgradeRecord,
): Promise<CheckedStep[][]> => {
  const steps = { id: 1, stage: 1, verdict: 1, warning: 1, reported: 1 };
  const found = await siteUpgrades
    .find({ tenant, 'upgrade': no, 'wave': { $gt: 0 }, 'record.outcome': 'done' }, { session })
    .project<{ record: { steps: CheckedStep[] } }>({ record: { steps } })
    .toArray();
  return found.map(({ record }) => record.steps);
};

/** `plan` is passed when approval is requested, and when the upgrade has ended. */
export const noteUpgrade = async (
  rows: Collections,
  { session, missing, isNewest }: Flushing,
  run: UpgradeRecord,
  plan: UpgradePlan | undefined,
  at: number,
): Promise<void> => {
  const { tenant, no, change, rev, workflow } = run;
  if (change === undefined || !isNewest || !missing.some(({ kind }) => followed.includes(kind))) return;
  let row = await rows.changeRecords.findOne({ _id: tenantKey(tenant, change) }, { session });
  if (!row) return;
  const cause = { tenant, actor: systemActor, requestId: workflow.id };
  if (plan && run.outcome === undefined && row.record.source?.id === no) {
    const planned = await rows.siteUpgrades
      .find({ tenant, upgrade: no, wave: { $gt: 0 } }, { session })
      .project<{ site: string }>({ _id: 0, site: 1 })
      .toArray();
    const sites = planned.map(({ site }) => site).toSorted();
    const affected = await affectedAt(rows, session, tenant, sites);
    row = await rewrite(rows, session, cause, row, contentOfUpgrade(run, plan, affected, true), at);
  }
  const checks =
    plan && run.outcome ? verifiedChecks(plan, await stepsOfUpgradedSites(rows, session, run)) : [];
  for (;;) {
    const step = stepAfterUpgrade(row.record, run, checks);
    if (!step) return;
    const id = `${no}/${rev}/${step.name}`;
    row = await writeStep(rows, session, cause, row, { step, id, at, atSites: false });
  }
};
