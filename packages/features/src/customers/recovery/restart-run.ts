/** Restarts migrations, upgrades, waves and sites from their stored records. A workflow that is running is left alone. */

import { resumeMigration } from '@perennial/definitions/delivery/migration/resume-state';
import { siteUpgradeWorkflow } from '@perennial/definitions/delivery/site-upgrade/contract';
import { resumeUpgrade } from '@perennial/definitions/delivery/upgrade/resume-state';
import { resumeWave } from '@perennial/definitions/delivery/wave/resume-state';
import type { Outcome } from '@perennial/definitions/platform/approval/contract';
import { copyTableId, loadOf } from '@perennial/domain/delivery/migration/run/load/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import {
  isUpgradeOver,
  type UpgradeRecord,
  type WaveRun,
} from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { isClosed } from '@perennial/domain/platform/approval/quorum/rules';
import { everyItem } from '@perennial/store/every-item';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { unlessGone } from '@perennial/temporal/failures';
import { waveWorkflowId } from '@perennial/temporal/ids';
import { lineageOf } from '@perennial/temporal/lineage';
import { startMigration } from '@perennial/temporal/start-migration';
import { siteStart } from '@perennial/temporal/start-site';
import { startUpgrade } from '@perennial/temporal/start-upgrade';
import { startWave } from '@perennial/temporal/start-wave';
import { terminate } from '@perennial/temporal/terminate';
import { type Reconciling, scopeOf } from './context.ts';
import { type Restart, restartApproval } from './restart.ts';
import { outcomeOf, storedApprovals } from './stored-approvals.ts';

type Run = MigrationRecord | UpgradeRecord;

const describe = ({ client }: Reconciling, workflowId: string) =>
  unlessGone(client.workflow.getHandle(workflowId).describe());

const isRunning = async (context: Reconciling, { workflow }: Run): Promise<boolean> =>
  (await describe(context, workflow.id))?.status.name === 'RUNNING';

/** Approvals that Temporal has lost with the run come back first, so that an abort can withdraw them. */
const resumeApprovals = async (context: Reconciling, record: Run): Promise<Outcome[]> => {
  const approvals = await storedApprovals(context.store, record);
  for (const approval of approvals)
    if (!isClosed(approval) && !(await describe(context, approval.workflow.id)))
      await restartApproval(context, approval);
  return approvals.map(outcomeOf);
};

export const restartMigration: Restart<MigrationRecord> = async (context, record) => {
  const { store, client, dryRun, intakeUrl, taskQueue } = context;
  if (dryRun || (await isRunning(context, record))) return undefined;
  for (const { name, state, small, batch } of record.tables) {
    // The store may not know yet that a table's copy has begun.
    const mayHaveWorkflow = state === 'copying' ? batch === undefined : state === 'planned' && !small;
    if (mayHaveWorkflow)
      await terminate(
        client,
        { workflowId: copyTableId(record, loadOf(record), name) },
        'Its migration is being restarted.',
      );
  }
  const carried = resumeMigration(record, await resumeApprovals(context, record), Date.now());
  const link = `${intakeUrl}/v1/migrations/${record.no}`;
  const display = await vendorDisplays(store)(record.tenant);
  await startMigration(client, { record, carried, link, display, taskQueue, restart: true });
};

const sitesOf = (
  { store }: Reconciling,
  { tenant, no }: UpgradeRecord,
  wave?: number,
): Promise<SiteUpgrade[]> =>
  everyItem((page) => store.siteUpgrades.list(scopeOf(tenant), no, { ...page, wave }));

/** The new wave restarts those of its sites that have no workflow. */
const replaceWave = async (context: Reconciling, record: UpgradeRecord, wave: WaveRun): Promise<void> => {
  const { store, client, taskQueue } = context;
  const { tenant, no } = record;
  await terminate(
    client,
    { workflowId: waveWorkflowId(tenant, no, wave.number) },
    'It is being restarted from the store.',
  );
  const input = resumeWave(record, wave, await sitesOf(context, record, wave.number), Date.now());
  await startWave(client, { input, display: await vendorDisplays(store)(tenant), taskQueue });
};

export const restartUpgrade: Restart<UpgradeRecord> = async (context, record) => {
  const { store, client, dryRun, intakeUrl, taskQueue } = context;
  if (dryRun || (await isRunning(context, record))) return undefined;
  const stored = { sites: await sitesOf(context, record), approvals: await resumeApprovals(context, record) };
  const carried = resumeUpgrade(record, stored, Date.now());
  for (const wave of carried.record.waves)
    if (wave.startedAt !== undefined) await replaceWave(context, carried.record, wave);
  const link = `${intakeUrl}/v1/upgrades/${record.no}`;
  const display = await vendorDisplays(store)(record.tenant);
  await startUpgrade(client, { record, carried, link, display, taskQueue, restart: true });
};

const isLost = async (context: Reconciling, record: UpgradeRecord, { number }: WaveRun): Promise<boolean> => {
  const workflowId = waveWorkflowId(record.tenant, record.no, number);
  const found = await describe(context, workflowId);
  // Until one of its sites has begun, the upgrade may still be starting it.
  if (!found)
    return (await sitesOf(context, record, number)).some(
      ({ state }) => state !== 'planned' && state !== 'skipped',
    );
  if (found.status.name !== 'RUNNING') return found.status.name !== 'COMPLETED';
  return (await lineageOf(context.client, { workflowId, runId: found.runId })).isReset;
};

/** Restarts the waves of a running upgrade that were terminated, deleted or reset, and returns their numbers. */
export const restartWaves = async (context: Reconciling, record: UpgradeRecord): Promise<number[]> => {
  const restarted: number[] = [];
  for (const wave of isUpgradeOver(record) ? [] : record.waves) {
    if (wave.startedAt === undefined || !(await isLost(context, record, wave))) continue;
    if (!context.dryRun) await replaceWave(context, record, wave);
    restarted.push(wave.number);
  }
  return restarted;
};

/** A site that is only planned needs no workflow. */
export const restartSite: Restart<SiteUpgrade> = async ({ store, client, dryRun, taskQueue }, record) => {
  if (dryRun || record.state === 'planned') return undefined;
  const run = await store.upgrades.get(scopeOf(record.tenant), record.upgrade);
  const isFree = !run || isUpgradeOver(run);
  const display = await vendorDisplays(store)(record.tenant);
  await client.workflow.start(
    siteUpgradeWorkflow,
    siteStart({ record, isFree, display, taskQueue }, { name: 'report' }),
  );
};
