/** The work of a held rollback: counting its loss, and opening and signalling its approval. */
import { type ApprovalOpened, openApproval, signalApproval } from '../../platform/flow/approvals.ts';
import { backgroundTasks } from '../../platform/flow/background-tasks.ts';
import { workTracker } from '../../platform/flow/work-tracker.ts';
import type { SiteRecordActivities } from './activities.ts';
import { countKey } from './hold.ts';
import { runCount } from './run-action.ts';
import type { ReducerEvent, WorkflowState } from './state.ts';

type Deps = {
  state: () => WorkflowState;
  dispatch: (what: ReducerEvent) => void;
  records: Pick<SiteRecordActivities, 'draftLossApproval'>;
  io: string;
};

export const holdWork = ({
  state,
  dispatch,
  records,
  io,
}: Deps): { startDue: (isContinuingAsNew: boolean) => void; idle: () => boolean } => {
  const tasks = backgroundTasks(dispatch);
  const counts = workTracker(
    ({ key }: { key: string }) => runCount(state(), key, io),
    (result) => dispatch({ type: 'counted', result }),
  );
  const open = async (no: string): Promise<ApprovalOpened> => {
    const { tenant, customer, upgrade, site, planHash, from, to, heldRollback, approvals } = state().record;
    const approval = approvals?.find((one) => one.no === no);
    if (!approval || !heldRollback?.loss) return { type: 'approval-opened', no };
    const { loss, reason } = heldRollback;
    return openApproval(no, () =>
      records.draftLossApproval({
        tenant,
        customer,
        upgrade,
        site,
        planHash,
        from,
        to,
        approval,
        reason,
        loss,
      }),
    );
  };
  return {
    startDue: (isContinuingAsNew) => {
      const key = countKey(state());
      counts.reconcile(key ? [{ key }] : [], !isContinuingAsNew);
      const { asking = [], tell = [] } = state().gate ?? {};
      for (const no of asking) tasks.once(no, () => open(no));
      for (const one of tell)
        if (!asking.includes(one.no))
          tasks.once(`${one.command.id}/${one.command.receivedAt}`, () =>
            signalApproval(state().record.tenant, one),
          );
    },
    idle: () => counts.idle() && tasks.idle(),
  };
};
