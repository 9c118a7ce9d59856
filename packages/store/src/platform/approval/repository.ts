import { isApprovalVisible } from '@perennial/domain/platform/access/fee';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import type { ApprovalRecord, ApprovalState } from '@perennial/domain/platform/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Page } from '../../core/page.ts';
import { reach } from '../../core/reach.ts';
import { positionFilter, readPage } from '../../core/read-page.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { notOfMisfiled } from '../../desk/ticket/readers.ts';
import { completeDraft } from './complete.ts';
import { flushApproval } from './flush.ts';
import { requestApproval } from './request.ts';
import { signerCheck } from './signers.ts';

export const approvalRepository = (store: StoreContext) => ({
  request: requestApproval(store),
  signerCheck: signerCheck(store),
  completeDraft: completeDraft(store),
  /** Scope-free: the record carries its tenant. Idempotent; an older one adds only events that are missing. */
  flush: flushApproval(store),
  /** Undefined when absent or outside the scope. */
  async get(scope: Scope, no: string): Promise<ApprovalRecord | undefined> {
    const { tenant, customer } = scope;
    const row = await store.rows.approvals.findOne({
      _id: tenantKey(tenant, no),
      ...(await notOfMisfiled(store.rows, scope)),
    });
    const own =
      row && (customer === undefined || row.customer === customer) && isApprovalVisible(scope, row.record);
    return own && isWithinPeriod(scope, row.record.openedAt) ? row.record : undefined;
  },
  /** Oldest first. `open`: those that can still change, or those that cannot. */
  async list(
    scope: Scope,
    {
      open,
      state,
      subject,
      limit,
      cursor,
    }: { open?: boolean; state?: ApprovalState; subject?: string; limit: number; cursor?: string },
  ): Promise<Page<ApprovalRecord>> {
    const own = reach(scope, 'approval.read');
    if (!own) return { items: [] };
    const page = await readPage(store.rows.approvals, {
      filter: {
        ...own,
        ...(await notOfMisfiled(store.rows, scope)),
        ...(open === undefined ? {} : { open }),
        ...(state === undefined ? {} : { state }),
        ...(subject === undefined ? {} : { subject }),
        ...positionFilter(scope, cursor, '$gt'),
      },
      sort: { position: 1, _id: 1 },
      limit,
      item: (row) => row.record,
      cursorKey: (row) => row.position,
    });
    return { ...page, items: page.items.filter((record) => isApprovalVisible(scope, record)) };
  },
});

export type ApprovalRepository = ReturnType<typeof approvalRepository>;
