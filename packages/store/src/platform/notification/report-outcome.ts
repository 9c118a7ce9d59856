import type { InboundDraft } from '@perennial/domain/desk/inbound/rules';
import { customerAudiences } from '@perennial/domain/platform/notice/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';
import { newRow } from '../../desk/inbound/row.ts';

/**
 * Queues the final failure of a message to a ticket's customer as a bounce, so that every failure reaches the ticket in one
 * way. The success of its replay takes the same way.
 */
export const reportOutcome = async (
  { rows, now }: StoreContext,
  session: Session,
  {
    _id,
    tenant,
    state,
    sentAt = 0,
    ticket,
    audience,
    channel,
    address,
    lastError: reason = '',
    lastErrorCode,
  }: Rows['deliveries'],
): Promise<void> => {
  // An erased address must not be stored again.
  if (!customerAudiences.has(audience) || !/^T-\d+$/.test(ticket) || lastErrorCode === 'sender.erased')
    return;
  const draft = {
    channel: channel === 'email' ? channel : channel === 'sms' ? 'phone' : 'wecom',
    externalId: `${state}/${_id}/${sentAt}`,
    receivedAt: now(),
    from: { address, verified: true },
    text: reason,
    attachments: [],
    bounce: { delivery: _id, reason, final: true, ...(state === 'sent' && { isOver: true }) },
  } satisfies InboundDraft;
  const row = newRow(tenant, draft, now(), now());
  await rows.inbound.updateOne(
    { _id: row._id },
    { $setOnInsert: row },
    { session, upsert: true, ignoreUndefined: true },
  );
};
