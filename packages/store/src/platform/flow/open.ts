import type { FlowEvent } from '@perennial/domain/platform/flow/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { mongo } from 'mongoose';
import type { StoreContext } from '../../core/context.ts';
import { requestKeyExpiry } from '../../core/expiry.ts';
import type { Session } from '../../core/transaction.ts';
import { requestKey } from '../../desk/ticket/open.ts';
import { appendAudit } from '../audit/append.ts';
import { startJob, startJobs } from '../start/row.ts';
import { type FlowRef, flowEntries } from './entries.ts';
import { addPlan, type PlanKind } from './plans.ts';
import type { FlowOpened, PlanText } from './port.ts';

type Record_ = { tenant: string; customer?: string; no: string; rev: number; workflow: { id: string } };
type RunRow<R> = { _id: string; record: R };

export type FlowOpening<P, R extends Record_, Row extends RunRow<R>> = {
  plan: PlanText<P>;
  record: R;
  event: FlowEvent<string>;
  request?: { key: string; bodyHash: string } | undefined;
  kind: PlanKind<P>;
  collection: mongo.Collection<Row>;
  rowOf: (record: R) => mongo.OptionalUnlessRequiredId<Row>;
  keyOf: (tenant: string, no: string) => string;
  /** Further writes in the same transaction. */
  also?: (session: Session, at: number) => Promise<void>;
};

/** Plan, run, event, request key and the start of the workflow in one transaction. */
export const openFlow = <P, R extends Record_, Row extends RunRow<R>>(
  { rows, transact, now }: StoreContext,
  scope: Scope,
  { plan, record, event, request, kind, collection, rowOf, keyOf, also }: FlowOpening<P, R, Row>,
): Promise<FlowOpened<R>> =>
  transact(async (session) => {
    const { type } = kind;
    const { tenant, no, customer, workflow, rev } = record;
    const key = request && requestKey(scope, `${type}:${request.key}`);
    const first = key === undefined ? null : await rows.requests.findOne({ _id: key }, { session });
    if (first) {
      if (first.bodyHash !== request?.bodyHash) return { kind: 'conflict' };
      const byId = { _id: keyOf(tenant, first.no) } as mongo.Filter<Row>;
      const answered = await collection.findOne(byId, { session });
      if (answered) return { kind: 'repeated', record: answered.record };
    }
    const at = now();
    await addPlan(rows, session, kind, scope, plan, { customer, no, at });
    await collection.insertOne(rowOf(record), { session });
    await also?.(session, at);
    const of: FlowRef = { type, id: no, tenant, rev, ...(customer === undefined ? {} : { customer }) };
    await appendAudit(rows, session, flowEntries(of, record, [event], { workflowId: workflow.id }));
    const start = { id: workflow.id, tenant, input: { kind: type, record }, dueAt: at };
    await startJobs(rows).insertOne(startJob(start), { session });
    if (key !== undefined && request)
      await rows.requests.insertOne(
        { _id: key, bodyHash: request.bodyHash, no, createdAt: at, expiresAt: requestKeyExpiry(at) },
        { session },
      );
    return { kind: 'created', record };
  });
