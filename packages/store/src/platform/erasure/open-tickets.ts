/** An open ticket's workflow still holds the erased values, so each of its writes is swept until it is archived. */

import { batched } from '../../core/batch.ts';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { TicketFlush } from '../../desk/ticket/port.ts';
import { isAnyErasureRunning } from './any-running.ts';
import { loadReviewList } from './review-list.ts';
import type { ErasureRow } from './row.ts';
import { subjectOf } from './subject.ts';
import { ofEvent, ofTicket } from './sweeps.ts';

/** Applies the decisions made so far. New matches are listed by the erasure's next round. */
const sweepFlush = (
  { rows, transact }: StoreContext,
  row: ErasureRow,
  flush: TicketFlush,
): Promise<TicketFlush> =>
  transact(async (session) => {
    const { identifiers, ownAddresses } = row;
    if (!identifiers || !ownAddresses) return flush;
    const stream = `ticket/${flush.record.no}`;
    const list = await loadReviewList({ rows, session, row }, [stream]);
    const context = {
      ...(await subjectOf(rows, session, { ...row, identifiers, ownAddresses })),
      decide: list.decideIn({ record: stream }),
      isOwn: list.isOwn(stream),
      record: stream,
    };
    // Both sweeps keep the shape of what they are given.
    const { record } = ofTicket.sweep({ record: flush.record }, context) as Pick<TicketFlush, 'record'>;
    const events = flush.events.map(
      (event) => (ofEvent.sweep({ event }, context) as { event: typeof event }).event,
    );
    return { ...flush, record, events };
  });

export const erasedFromFlush = (store: StoreContext) => {
  const erasuresOf = batched<string, ErasureRow[]>(async (keys) => {
    const found = await store.rows.erasures.find({ openTickets: { $in: keys } }).toArray();
    return keys.map((key) => found.filter(({ openTickets }) => openTickets?.includes(key)));
  });
  return async (given: TicketFlush): Promise<TicketFlush> => {
    if (!(await isAnyErasureRunning(store.rows, given.record.tenant))) return given;
    let flush = given;
    for (const row of await erasuresOf(tenantKey(given.record.tenant, given.record.no)))
      flush = await sweepFlush(store, row, flush);
    return flush;
  };
};
