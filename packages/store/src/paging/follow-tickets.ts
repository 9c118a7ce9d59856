/** Starts and ends a ticket's paging in the transaction of its events, so that neither can be lost. */

import type { TicketEvent } from '@perennial/domain/audit/rules';
import type { EventKind } from '@perennial/domain/notice/rules';
import { type PageEnding, pageChannelKinds } from '@perennial/domain/paging/rules';
import { isUnresolved } from '@perennial/domain/ticket/outage';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { StoreContext } from '../core/context.ts';
import type { Session } from '../core/transaction.ts';
import { isOutagePaged } from './paged-outage.ts';
import { endPaging, ofSubject, startPaging } from './write.ts';

/** `untold`: the event is past, and notifies nobody. */
type TicketChange = { record: TicketRecord; event: TicketEvent; untold?: boolean | undefined };

const effects: Partial<Record<EventKind, 'start' | PageEnding>> = {
  opened: 'start',
  releveled: 'start',
  reopened: 'start',
  acknowledged: 'acknowledged',
  responded: 'acknowledged',
  resolved: 'closed',
  cancelled: 'closed',
};

const effectOf = ({ record, event: { kind, data } }: TicketChange): 'start' | PageEnding | undefined => {
  if (kind === 'releveled' && data.old === 'P1') return data.level === 'P1' ? undefined : 'lowered';
  if ((data.level ?? record.level) === 'P1') return effects[kind];
  // A message that may report an outage is paged about without its ticket being a P1.
  return effects[kind] === 'start' ? undefined : effects[kind];
};

/** A vendor with neither a rota nor a channel for pages has nobody on call, and only the contract's notifications. */
const hasOnCall = async ({ rows }: StoreContext, session: Session, tenant: string): Promise<boolean> => {
  if (await rows.registers.findOne({ tenant, register: 'rotas' }, { session })) return true;
  const kind = { $in: Object.values(pageChannelKinds) };
  return (
    (await rows.channels.findOne({ tenant, 'channel.kind': kind, 'channel.enabled': true }, { session })) !==
    null
  );
};

/** A report that was taken for a known outage may be the first one at the site that it is moved to. */
const isMovedUnpaged = async (
  { rows }: StoreContext,
  session: Session,
  { record, event }: TicketChange,
): Promise<boolean> => {
  const { tenant, no, level, milestones } = record;
  if (level !== 'P1' || milestones.acknowledgedAt !== undefined || !isUnresolved(record)) return false;
  if (!event.changes.some(({ path }) => path === '/site')) return false;
  return !(await rows.pagings.findOne(ofSubject(tenant, { kind: 'ticket', id: no }), { session }));
};

export const followTickets = async (
  store: StoreContext,
  session: Session,
  changes: readonly TicketChange[],
): Promise<void> => {
  for (const change of changes) {
    const effect = (await isMovedUnpaged(store, session, change)) ? 'start' : effectOf(change);
    if (effect === undefined) continue;
    const { record, event } = change;
    const { tenant, no, title } = record;
    const subject = { kind: 'ticket', id: no } as const;
    if (effect !== 'start') {
      const ended = { how: effect, at: event.at, by: event.actor.id };
      await endPaging(store, session, ofSubject(tenant, subject), ended);
    } else if (!change.untold && (await hasOnCall(store, session, tenant))) {
      const isReport = record.outageAt !== undefined && event.kind !== 'reopened';
      if (isReport && (await isOutagePaged(store, session, record))) continue;
      await startPaging(store, session, { tenant, id: `${no}-${event.seq}`, subject, title });
    }
  }
};
