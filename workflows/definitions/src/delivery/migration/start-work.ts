/** Reconciles running work with the state: steps, table copies, approvals and risk checks. */
import { addRows, noRows } from '@perennial/domain/delivery/migration/accounts/rules';
import { copyTableId, loadOf } from '@perennial/domain/delivery/migration/run/load/rules';
import type { MigrationRecord, TableRun } from '@perennial/domain/delivery/migration/run/rules';
import { english } from '@perennial/messages/plain';
import { getExternalWorkflowHandle } from '@temporalio/workflow';
import { type ApprovalOpened, openApproval, signalApproval } from '../../platform/flow/approvals.ts';
import { backgroundTasks } from '../../platform/flow/background-tasks.ts';
import { reasonOf } from '../../platform/flow/reason.ts';
import { workTracker } from '../../platform/flow/work-tracker.ts';
import { pauseSignal, resumeSignal } from '../copy-table/contract.ts';
import type { MigrationRecordActivities } from './activities.ts';
import type { Work } from './keys.ts';
import { runStep } from './run-step.ts';
import { nextSlotCheckAt } from './slot.ts';
import { startCopy } from './start-copy.ts';
import type { ReducerEvent, RiskRequest, WorkflowState } from './state.ts';
import { pendingWork } from './work.ts';

type Deps = {
  state: () => WorkflowState;
  dispatch: (event: ReducerEvent) => void;
  taskQueue: string;
  heartbeatMs: number;
  records: MigrationRecordActivities;
};

export const startWork = ({ state, dispatch, taskQueue, heartbeatMs, records }: Deps) => {
  // Derive the queue names from the workflow's, so that tests with their own queues stay isolated.
  const io = taskQueue.replace(/-flow$/, '-io');
  const copy = taskQueue.replace(/-flow$/, '-copy');
  const steps = workTracker(
    (work: Work) => runStep(state().record, work, { io, copy, heartbeatMs }),
    dispatch,
  );
  const tasks = backgroundTasks(dispatch);
  let areCopiesPaused = state().record.pausedAt !== undefined;

  const signalCopy = async (record: MigrationRecord, table: string, signal: string): Promise<undefined> => {
    await getExternalWorkflowHandle(copyTableId(record, loadOf(record), table))
      .signal(signal)
      // A finished child reports its own outcome.
      .catch(() => undefined);
  };

  const copyTable = async (record: MigrationRecord, table: TableRun): Promise<undefined> => {
    const of = { load: loadOf(record), table: table.name, attempt: table.attempt };
    const lost = (reason: string): void => dispatch({ type: 'lost', ...of, reason });
    const handle = await startCopy(record, table, heartbeatMs);
    // The child's final signal arrives first, so `lost` matters only if it ended without one.
    void handle?.result().then(
      () => lost(english('run.workflowSilent')),
      (e: unknown) => lost(reasonOf(e)),
    );
    if (state().record.pausedAt !== undefined) await signalCopy(record, table.name, pauseSignal);
  };

  const stopCopy = async (
    record: MigrationRecord,
    { name, attempt }: TableRun,
  ): Promise<ReducerEvent | undefined> => {
    const load = loadOf(record);
    try {
      await getExternalWorkflowHandle(copyTableId(record, load, name)).cancel();
      return undefined;
    } catch (e) {
      return { type: 'lost', load, table: name, attempt, reason: reasonOf(e) };
    }
  };

  const requestApproval = async (record: MigrationRecord, no: string): Promise<ApprovalOpened> => {
    const approval = record.approvals.find((a) => a.no === no);
    if (!approval) return { type: 'approval-opened', no };
    const { tenant, planHash, planVersion, customer, title, author } = record;
    const { gate, attempt, policy, at } = approval;
    return openApproval(no, () =>
      records.draftGateApproval({
        tenant,
        no: record.no,
        planHash,
        planVersion,
        customer,
        title,
        author,
        gate,
        attempt,
        approval: no,
        policy,
        openedAt: at,
        ...(gate === 'load' && record.rehearsals.length === 0
          ? {}
          : { rows: record.tables.reduce(addRows, noRows) }),
        ...(record.terms.loadOnly ? { loadOnly: true } : {}),
      }),
    );
  };

  const checkRisk = async (record: MigrationRecord, { id, body }: RiskRequest): Promise<ReducerEvent> => {
    const { tenant, no, planHash, blockers } = record;
    const { table, finding, approval } = body;
    const evidence = blockers.find((b) => b.finding === finding && b.table === table)?.reason ?? '';
    const of = {
      tenant,
      no,
      planHash,
      finding,
      evidence,
      approval,
      ...(table === undefined ? {} : { table }),
    };
    const verdict = await records.checkRisk(of).catch((e: unknown) => ({ refused: reasonOf(e) }));
    return { type: 'risk', id, verdict };
  };

  const watchSlot = (record: MigrationRecord): Promise<ReducerEvent> =>
    runStep(record, { key: 'slot', step: 'watchSlot' }, { io, copy, heartbeatMs }).then(
      ({ counts = {} }) => ({ type: 'slot', counts }),
      // The history records the error, and a lasting outage blocks the next round.
      () => ({ type: 'slot' }),
    );

  const startCopies = (record: MigrationRecord, mayBegin: boolean): void => {
    const copying = record.tables.filter((t) => t.state === 'copying' && t.batch === undefined);
    for (const table of copying) {
      // Includes the plan version, because attempts restart at 1 under a new plan.
      const key = `${record.planVersion}/${loadOf(record)}/${table.name}/${table.attempt}`;
      if (record.abort) tasks.once(`stop/${key}`, () => stopCopy(record, table));
      else if (mayBegin) tasks.once(`copy/${key}/${table.silences ?? 0}`, () => copyTable(record, table));
    }
    const paused = record.pausedAt !== undefined;
    if (paused === areCopiesPaused) return;
    areCopiesPaused = paused;
    const signal = paused ? pauseSignal : resumeSignal;
    for (const { name } of copying)
      tasks.once(`${signal}/${record.seq}/${name}`, () => signalCopy(record, name, signal));
  };

  const startDue = (isContinuingAsNew: boolean): void => {
    const { record, asking, tell: signals, risks } = state();
    const mayBegin = !isContinuingAsNew && record.pausedAt === undefined;
    steps.reconcile(pendingWork(state(), Date.now()), mayBegin);
    startCopies(record, mayBegin);
    if ((nextSlotCheckAt(record) ?? Infinity) <= Date.now())
      tasks.once(`slot/${record.delta?.slot?.checkedAt}`, () => watchSlot(record));
    for (const no of asking) tasks.once(`requestApproval/${no}`, () => requestApproval(record, no));
    // Hold signals until the approval has been opened.
    for (const one of signals)
      if (!asking.includes(one.no))
        tasks.once(`tell/${one.command.id}`, () => signalApproval(record.tenant, one));
    for (const risk of risks) tasks.once(`risk/${risk.id}`, () => checkRisk(record, risk));
  };

  return { startDue, idle: (): boolean => steps.idle() && tasks.idle() };
};
