/** Work that may take minutes runs beside the main loop. Its result comes back as an event. */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Display } from '@perennial/domain/platform/flow/display/rules';
import { getExternalWorkflowHandle, workflowInfo } from '@temporalio/workflow';
import { type ApprovalCommand, commandSignal } from '../../../platform/approval/contract.ts';
import { startApproval } from '../../../platform/flow/approvals.ts';
import { reasonOf } from '../../../platform/flow/reason.ts';
import type { FixToApprove } from '../activities.ts';
import { stepRequestOf } from '../calls.ts';
import type { ReducerEvent } from '../state.ts';
import type { Machine } from './machine.ts';
import type { Activities } from './proxies.ts';

/** Checks that could not be run must not count as passed. */
const inconclusive = ({ context }: TicketRecord, e: unknown) =>
  context.automatedChecks.map(({ id, kind }) => ({
    kind,
    check: id,
    result: 'inconclusive' as const,
    evidence: reasonOf(e),
  }));

export const backgroundTasks = (machine: Machine, activities: Activities, display: Display) => {
  const { tenant } = machine.state.record;
  /** Read for each task, because triage or a correction may have moved the ticket. */
  const place = () => {
    const { site, module } = machine.state.record;
    return { tenant, site, module, workflowId: workflowInfo().workflowId };
  };
  const started = new Set<string>();
  let running = 0;
  let openingApprovals = 0;

  const startOnce = (key: string, task: () => Promise<ReducerEvent>): void => {
    if (started.has(key)) return;
    started.add(key);
    running += 1;
    task().then(
      (event) => {
        running -= 1;
        machine.dispatch(event);
      },
      (e: unknown) => machine.fail(e),
    );
  };

  const openApproval = async (fix: FixToApprove): Promise<ReducerEvent> => {
    openingApprovals += 1;
    await startApproval(await activities.draftApproval(fix), display);
    openingApprovals -= 1;
    return { type: 'approvalOpened', no: fix.no };
  };

  const signalApproval = async (no: string, command: ApprovalCommand): Promise<ReducerEvent> => {
    await getExternalWorkflowHandle(`approval/${tenant}/${no}`)
      .signal(commandSignal, command)
      // An approval whose workflow has closed is final.
      .catch(() => undefined);
    return { type: 'approvalSignalled', id: command.id };
  };

  const runChecks = async (attempt: number): Promise<ReducerEvent> => ({
    type: 'checked',
    attempt,
    results: await activities
      .runChecks({ ...place(), attempt })
      .catch((e: unknown) => inconclusive(machine.state.record, e)),
  });

  const runRollback = async (attempt: number, step: string): Promise<ReducerEvent> => ({
    type: 'rolledBack',
    attempt,
    outcome: await activities
      .runRollback({ ...place(), attempt, step })
      .catch((e: unknown) => ({ failed: reasonOf(e) })),
  });

  return {
    /** Starts what the state asks for and is not yet started. */
    start(): void {
      const { record, wanted } = machine.state;
      const { checks, rollback, calls = [], approval, tell = [] } = wanted;
      for (const call of calls) {
        const request = stepRequestOf(machine.state, call);
        if (request)
          startOnce(`call/${call.clock}/${call.index}/${call.at}`, async () => ({
            type: 'called',
            outcome: { ...call, ...(await activities.callStep(request)) },
          }));
      }
      if (approval) startOnce(`approval/${approval.no}`, () => openApproval({ record, ...approval }));
      for (const { no, command } of tell)
        startOnce(`signal/${command.id}`, () => signalApproval(no, command));
      if (checks) startOnce(`checks/${checks.attempt}`, () => runChecks(checks.attempt));
      if (rollback)
        startOnce(`rollback/${rollback.attempt}`, () => runRollback(rollback.attempt, rollback.step));
    },
    isIdle: (): boolean => running === 0,
    /** The workflow must not end before such an approval exists and has been withdrawn. */
    isOpeningApproval: (): boolean => openingApprovals > 0,
  };
};
