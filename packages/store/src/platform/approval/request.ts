import { pendingApproval } from '@perennial/domain/platform/approval/pending';
import type { ApprovalEvent, ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { requestKeyExpiry } from '../../core/expiry.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { followApproval } from '../../delivery/change/follow-approval.ts';
import { requestKey } from '../../desk/ticket/open.ts';
import { appendAudit } from '../audit/append.ts';
import { attemptSeries, type Guarded, highestAttempt, numberGuard } from '../number/guard.ts';
import { startJob, startJobs } from '../start/row.ts';
import { completeDraft } from './complete.ts';
import type { ApprovalDraft, ApprovalOutcome, RequestOptions } from './port.ts';
import { entriesOf, rowOf, subjectOf } from './row.ts';

const recordOf = (
  draft: ApprovalDraft,
  attempt: number,
  workflowIdOf: (no: string) => string,
): ApprovalRecord => {
  const no = `${draft.subject.id}.${draft.gate}.${attempt}`;
  return pendingApproval({ ...draft, no, attempt, seq: 1, workflow: { id: workflowIdOf(no) } });
};

const requested = ({ openedAt, policy }: ApprovalRecord, { actor, requestId }: Scope): ApprovalEvent => ({
  seq: 1,
  kind: 'requested',
  at: openedAt,
  actor: { id: actor.id, kind: actor.kind },
  data: { policy: policy.id, version: policy.version },
  requestId,
});

/** Row, event, request key and the start of the workflow in one transaction. Features call `requestSignature`. */
export const requestApproval =
  ({ numbers = numberGuard(), ...store }: Guarded<StoreContext>) =>
  async (
    scope: Scope,
    given: ApprovalDraft,
    { workflowIdOf, request, onCreated }: RequestOptions,
  ): Promise<ApprovalOutcome> => {
    const { rows, transact, now } = store;
    const draft = await completeDraft(store)(given);
    const series = attemptSeries(draft.tenant, draft.subject.id, draft.gate);
    const issued = await highestAttempt(numbers, series);
    const outcome = await transact(async (session): Promise<ApprovalOutcome> => {
      const { tenant } = draft;
      const key = request && requestKey(scope, `approval:${request.key}`);
      const first = key === undefined ? null : await rows.requests.findOne({ _id: key }, { session });
      if (first) {
        if (first.bodyHash !== request?.bodyHash) return { kind: 'conflict' };
        const answered = await rows.approvals.findOne({ _id: tenantKey(tenant, first.no) }, { session });
        if (answered) return { kind: 'repeated', record: answered.record };
      }
      const [last] = await rows.approvals
        .find({ tenant, subject: subjectOf(draft), gate: draft.gate }, { session })
        .sort({ attempt: -1, _id: -1 })
        .limit(1)
        .toArray();
      if (last?.open) return { kind: 'open', no: last.record.no };
      const record = recordOf(draft, Math.max(last?.attempt ?? 0, issued) + 1, workflowIdOf);
      await rows.approvals.insertOne(rowOf(record), { session });
      await followApproval(rows, session, record);
      await onCreated?.(session, record);
      await appendAudit(
        rows,
        session,
        entriesOf(record, [requested(record, scope)], { workflowId: record.workflow.id }),
      );
      const start = { id: record.workflow.id, tenant, input: { kind: 'approval', record }, dueAt: now() };
      await startJobs(rows).insertOne(startJob(start), { session });
      if (key !== undefined && request)
        await rows.requests.insertOne(
          {
            _id: key,
            bodyHash: request.bodyHash,
            no: record.no,
            createdAt: now(),
            expiresAt: requestKeyExpiry(now()),
          },
          { session },
        );
      return { kind: 'created', record };
    });
    if (outcome.kind === 'created') numbers.record(series, outcome.record.attempt);
    return outcome;
  };
