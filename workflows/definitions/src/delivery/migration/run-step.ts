/** Task queue, timeouts, retry policy and arguments of each step. */

import { copyHashOf, loadOf } from '@perennial/domain/delivery/migration/run/load/rules';
import type { Limits, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { timelineLabel } from '@perennial/domain/text/rules';
import { labelOrId } from '@perennial/messages/labels';
import { ActivityCancellationType, type ActivityOptions, proxyActivities } from '@temporalio/workflow';
import { workflowDisplay } from '../../platform/flow/describe.ts';
import type { MigrationStepActivities, StepResult } from './activities.ts';
import type { StepName, Work } from './keys.ts';

type Steps = MigrationStepActivities;
type Of = { record: MigrationRecord; table: string; tables: string[] };

const run = ({ tenant, no, planHash, seq }: MigrationRecord) => ({ tenant, no, planHash, knownSeq: seq });
const load = ({ record }: Of) => ({ ...run(record), load: loadOf(record) });
const limitsOf = ({ lanes, rowsPerSecond }: Limits = {}): Limits => ({
  ...(lanes === undefined ? {} : { lanes }),
  ...(rowsPerSecond === undefined ? {} : { rowsPerSecond }),
});
/** A load-only run sets its sequences without a cutover; fences count from 1. */
const fenced = ({ record }: Of) => ({ ...run(record), fence: record.cutover?.attempt ?? 1 });
const reverse = (of: Of) => ({
  ...fenced(of),
  late: of.record.rollback?.late === true || of.record.reverse?.closedAt !== undefined,
});
const ofRollback = ({ record }: Of) => ({ ...run(record), fence: record.rollback?.seq ?? 0 });

const calls: Record<StepName, (steps: Steps, of: Of) => Promise<StepResult>> = {
  probe: (s, of) => s.probe(run(of.record)),
  profile: (s, of) => s.profile(run(of.record)),
  prepareRehearsal: (s, of) => s.prepareRehearsal({ ...load(of), reloads: of.record.reloads }),
  endRehearsal: (s, of) => s.endRehearsal(load(of)),
  setPace: (s, of) => s.setPace({ ...load(of), ...limitsOf(of.record.throttle) }),
  copyTables: (s, of) => s.copyTables({ ...load(of), planHash: copyHashOf(of.record), tables: of.tables }),
  verifyTables: (s, of) => s.verifyTables({ ...load(of), tables: of.tables }),
  checkLoad: (s, of) => s.checkLoad(load(of)),
  verifyTable: (s, of) => s.verifyTable({ ...load(of), table: of.table }),
  verifyInvariants: (s, of) =>
    s.verifyInvariants({ ...load(of), ...(of.record.phase === 'cut-over' ? { frozen: true } : {}) }),
  startDelta: (s, of) => s.startDelta(run(of.record)),
  applyDelta: (s, of) => s.applyDelta(run(of.record)),
  compareAll: (s, of) => s.compareAll(run(of.record)),
  watchSlot: (s, of) => s.watchSlot(run(of.record)),
  stopDelta: (s, of) => s.stopDelta(run(of.record)),
  freeze: (s, of) => s.freeze({ ...fenced(of), deadlineAt: of.record.cutover?.deadlineAt }),
  barrier: (s, of) => s.barrier(fenced(of)),
  lastDelta: (s, of) => s.lastDelta(fenced(of)),
  verifyTouched: (s, of) => s.verifyTouched(fenced(of)),
  setSequences: (s, of) => s.setSequences(fenced(of)),
  flip: (s, of) => s.flip(fenced(of)),
  smoke: (s, of) => s.smoke(fenced(of)),
  startReverse: (s, of) => s.startReverse(fenced(of)),
  unflip: (s, of) =>
    s.unflip({
      ...fenced(of),
      deadlineAt: of.record.cutover?.deadlineAt,
      rollbackFence: of.record.rollback?.seq,
    }),
  unfreeze: (s, of) => s.unfreeze(fenced(of)),
  applyReverse: (s, of) => s.applyReverse(reverse(of)),
  closeReverse: (s, of) => s.closeReverse(fenced(of)),
  stopReverse: (s, of) => s.stopReverse(reverse(of)),
  checkReverse: (s, of) => s.checkReverse(reverse(of)),
  freezeTarget: (s, of) => s.freezeTarget({ ...ofRollback(of), deadlineAt: of.record.rollback?.deadlineAt }),
  unfreezeTarget: (s, of) => s.unfreezeTarget(ofRollback(of)),
  verifyReverse: (s, of) => s.verifyReverse(reverse(of)),
  returnWrites: (s, of) => s.returnWrites({ ...fenced(of), interrupted: of.record.cutover?.interrupted }),
  findLiveSystem: (s, { record }) =>
    s.findLiveSystem({ ...run(record), rollbackFence: record.rollback?.seq }),
  deliver: (s, of) => s.deliver(run(of.record)),
  reconcile: (s, of) => s.reconcile(run(of.record)),
  checkTarget: (s, of) => s.checkTarget(run(of.record)),
  checkFiles: (s, of) => s.checkFiles(run(of.record)),
  clearStaging: (s, of) => s.clearStaging(run(of.record)),
  discardLoad: (s, of) => s.discardLoad(run(of.record)),
};

const retry = { initialInterval: '1s', maximumInterval: '30s' } as const;

/** Bulk work, on the same queue as the copy lanes. */
const long: ActivityOptions = {
  startToCloseTimeout: '6h',
  retry: { ...retry, maximumAttempts: 3 },
};
/** Full source scans, which may be throttled or paused. */
const slow: ActivityOptions = { ...long, startToCloseTimeout: '3d' };
/** Freeze steps and their compensations. After these attempts a person must intervene. */
const short: ActivityOptions = {
  startToCloseTimeout: '10m',
  retry: { ...retry, maximumAttempts: 5 },
};
/** Upper limit on the heartbeat timeout of short steps. */
const shortHeartbeatTimeoutMs = 15_000;
/** Sync rounds retry through an outage of several minutes before blocking the run. */
const rounds: ActivityOptions = { ...long, retry: { ...retry, maximumAttempts: 20 } };

const longSteps: readonly StepName[] = [
  'copyTables',
  'verifyTables',
  'checkLoad',
  'verifyTable',
  'verifyInvariants',
  'verifyTouched',
  'lastDelta',
  'checkReverse',
  'verifyReverse',
  'reconcile',
  'checkFiles',
  'checkTarget',
  'clearStaging',
];
const slowInMysql: readonly StepName[] = ['startDelta', 'stopDelta', 'discardLoad'];
const roundSteps: readonly StepName[] = ['applyDelta', 'applyReverse', 'closeReverse', 'returnWrites'];

/** Short steps that go to the copy worker all the same, because the steps before them have filled its catalogue cache. */
const readsCatalogues: readonly StepName[] = ['setSequences', 'startReverse'];

const optionsOf = (step: StepName, { replaces, terms }: MigrationRecord): ActivityOptions => {
  // These read or save all rows of the earlier load.
  if (replaces && (step === 'probe' || step === 'startDelta')) return long;
  // Also records a digest of the loaded rows.
  if (terms.loadOnly && step === 'setSequences') return long;
  // These read every row of a MySQL target, or wait for the locks of all its tables.
  if (terms.delivers && !terms.loadOnly && slowInMysql.includes(step)) return long;
  if (step === 'profile' || step === 'compareAll' || step === 'deliver') return slow;
  if (roundSteps.includes(step)) return rounds;
  return longSteps.includes(step) ? long : short;
};

export const runStep = (
  record: MigrationRecord,
  { step, table = '', tables = [] }: Work,
  { io, copy, heartbeatMs }: { io: string; copy: string; heartbeatMs: number },
): Promise<StepResult> => {
  const options = optionsOf(step, record);
  const cutOver = record.phase === 'cut-over' || record.phase === 'smoke';
  const steps = proxyActivities<Steps>({
    ...options,
    heartbeatTimeout: options === short ? Math.min(heartbeatMs, shortHeartbeatTimeoutMs) : heartbeatMs,
    taskQueue: options === short && !readsCatalogues.includes(step) ? io : copy,
    // Do not wait for cancellation; the fence prevents any late effect.
    cancellationType: ActivityCancellationType.TRY_CANCEL,
    summary: timelineLabel(
      `${record.no} ${labelOrId(workflowDisplay().locale, 'migrationStep', step)} ${table}`,
    ),
    priority: { priorityKey: cutOver ? 2 : 4, fairnessKey: record.tenant.slice(0, 64) },
  });
  return calls[step](steps, { record, table, tables });
};
