import { isApprovalVisible } from '@perennial/domain/access/fee';
import { isWithinPeriod } from '@perennial/domain/access/period';
import type { StoreContext } from '../core/context.ts';
import { textCursor } from '../core/cursor.ts';
import { inPeriod, positionAt, reach } from '../core/reach.ts';
import { readPage } from '../core/read-page.ts';
import { notOfMisfiled } from '../ticket/readers.ts';
import { completeDraft } from './complete.ts';
import { flushApproval } from './flush.ts';
import type { ApprovalRepository } from './port.ts';
import { requestApproval } from './request.ts';
import { approvalKey } from './row.ts';
import { signerCheck } from './signers.ts';

export const approvalRepository = (store: StoreContext): ApprovalRepository => ({
  request: requestApproval(store),
  signerCheck: signerCheck(store),
  completeDraft: completeDraft(store),
  flush: flushApproval(store),
  async get(scope, no) {
    const { tenant, customer } = scope;
    const row = await store.rows.approvals.findOne({
      _id: approvalKey(tenant, no),
      ...(await notOfMisfiled(store.rows, scope)),
    });
    const own =
      row && (customer === undefined || row.customer === customer) && isApprovalVisible(scope, row.record);
    return own && isWithinPeriod(scope, row.record.openedAt) ? row.record : undefined;
  },
  async list(scope, { open, state, subject, limit, cursor }) {
    const own = reach(scope, 'approval.read');
    if (!own) return { items: [] };
    const after = textCursor(cursor);
    const { position } = { position: {}, ...inPeriod(scope, 'position', positionAt) };
    const page = await readPage(store.rows.approvals, {
      filter: {
        ...own,
        ...(await notOfMisfiled(store.rows, scope)),
        ...(open === undefined ? {} : { open }),
        ...(state === undefined ? {} : { state }),
        ...(subject === undefined ? {} : { subject }),
        ...(after === undefined && !scope.period
          ? {}
          : { position: { ...position, ...(after === undefined ? {} : { $gt: after }) } }),
      },
      sort: { position: 1, _id: 1 },
      limit,
      item: (row) => row.record,
      cursorKey: (row) => row.position,
    });
    return { ...page, items: page.items.filter((record) => isApprovalVisible(scope, record)) };
  },
});
