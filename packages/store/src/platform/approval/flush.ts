import type { ApprovalEventKind } from '@perennial/domain/platform/approval/rules';
import type { SecurityKind } from '@perennial/domain/platform/security-event/rules';
import { settleConcession } from '../../contracts/concession/settle.ts';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { followApproval } from '../../delivery/change/follow-approval.ts';
import { appendAudit } from '../audit/append.ts';
import { headId, readHeads } from '../audit/heads.ts';
import { recordCommands } from '../flow/applied-commands.ts';
import { requireContiguous, requireSameRecord, requireStored, withLaterRevision } from '../flow/conflicts.ts';
import { wakeSubject } from '../job/write.ts';
import { queueDeliveries } from '../notification/queue.ts';
import { recordSecurityEvent } from '../security-event/record.ts';
import type { ApprovalFlush } from './port.ts';
import { entriesOf, rowOf, streamOf } from './row.ts';

/** What a security administrator has to look at as well. */
const watched: Partial<Record<ApprovalEventKind, SecurityKind>> = {
  'glass-broken': 'break-glass',
  'review-overdue': 'break-glass',
  'signature-refused': 'signature-refused',
};

/** Row, events and letters of one flush in one transaction. */
export const flushApproval =
  (store: StoreContext) =>
  ({ workflowId, runId, record: given, events, deliveries, contiguous }: ApprovalFlush): Promise<void> =>
    store.transact(async (session) => {
      const { rows } = store;
      const old = await rows.approvals.findOne({ _id: tenantKey(given.tenant, given.no) }, { session });
      const record = withLaterRevision(given, old?.record);
      const row = rowOf(record);
      const stream = { tenant: record.tenant, stream: streamOf(record) };
      requireSameRecord(workflowId, old?.record, record);
      const heads = await readHeads(rows, session, [stream]);
      // A stream's numbers have no gaps: what its chain has reached is written.
      const reached = heads.get(headId(stream))?.seq ?? 0;
      if (contiguous) requireContiguous(workflowId, reached, { record, events });
      const missing = events.filter((e) => e.seq > reached);
      await requireStored(
        rows,
        session,
        stream,
        events.filter((e) => e.seq <= reached),
        { numbered: true },
      );
      await recordCommands(store, session, [{ workflowId, events: missing }]);
      if (!old) await rows.approvals.insertOne(row, { session });
      else if (old.rev <= row.rev && old.seq <= row.seq) {
        const { _id, ...set } = row;
        await rows.approvals.replaceOne({ _id }, set, { session });
      }
      if (!old || (old.rev <= row.rev && old.seq <= row.seq)) await followApproval(rows, session, record);
      await settleConcession(store, session, record);
      await wakeSubject(rows, session, record);
      await appendAudit(rows, session, entriesOf(record, missing, { workflowId, runId }), heads);
      for (const { kind, seq, at, actor, requestId = workflowId } of missing) {
        const watch = watched[kind];
        const cause = { tenant: record.tenant, actor, requestId };
        const detail = { approval: record.no, event: kind, seq };
        if (watch) await recordSecurityEvent(rows, session, cause, { kind: watch, detail }, at);
      }
      await queueDeliveries(rows, session, deliveries);
    });
