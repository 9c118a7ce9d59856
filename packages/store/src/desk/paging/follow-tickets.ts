/** Starts and ends a ticket's paging in the transaction of its events, so that neither can be lost. */

import { type PageEnding, pageChannelKinds } from '@perennial/domain/desk/paging/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isUnresolved } from '@perennial/domain/desk/ticket/rules';
import type { EventKind } from '@perennial/domain/platform/notice/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import type { TicketChange } from '../ticket/change.ts';
import { sameOutage } from '../ticket/same-outage.ts';
import { isOutagePaged } from './paged-outage.ts';
import { endPaging, ofSubject, startPaging } from './write.ts';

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

const isUnattended = async (
  { rows }: StoreContext,
  session: Session,
  ticket: TicketRecord,
): Promise<boolean> => {
  const { tenant, no, level, milestones } = ticket;
  if (level !== 'P1' || milestones.acknowledgedAt !== undefined || !isUnresolved(ticket)) return false;
  return !(await rows.pagings.findOne(ofSubject(tenant, { kind: 'ticket', id: no }), { session }));
};

const page = async (
  store: StoreContext,
  session: Session,
  ticket: TicketRecord,
  { seq, kind }: { seq: number; kind?: EventKind },
): Promise<void> => {
  const { tenant, no, title } = ticket;
  if (!(await hasOnCall(store, session, tenant))) return;
  const isReport = ticket.outageAt !== undefined && kind !== 'reopened';
  if (isReport && (await isOutagePaged(store, session, ticket))) return;
  await startPaging(store, session, {
    tenant,
    id: `${no}-${seq}`,
    subject: { kind: 'ticket', id: no },
    title,
  });
};

/** One report pages for all of an outage. When one is moved, lowered or cancelled, these may have nobody paged for them. */
const exposedBy = async (
  store: StoreContext,
  session: Session,
  change: TicketChange,
): Promise<TicketRecord[]> => {
  const { record, event } = change;
  const othersAt = (site: string) => sameOutage(store.rows, { ...record, site }, store.now(), session);
  const oldSite = event.changes.find(({ path }) => path === '/site')?.old;
  if (typeof oldSite === 'string') return [record, ...(await othersAt(oldSite))];
  // Somebody who merges a report that they have acknowledged knows of the outage.
  const isKnown = record.merged !== undefined && record.milestones.acknowledgedAt !== undefined;
  const isCancelled = event.kind === 'cancelled' && record.level === 'P1' && !isKnown;
  return isCancelled || effectOf(change) === 'lowered' ? othersAt(record.site) : [];
};

export const followTickets = async (
  store: StoreContext,
  session: Session,
  changes: readonly TicketChange[],
): Promise<void> => {
  for (const change of changes) {
    const { record, event, untold } = change;
    const effect = effectOf(change);
    if (effect !== undefined && effect !== 'start') {
      const ended = { how: effect, at: event.at, by: event.actor.id };
      await endPaging(store, session, ofSubject(record.tenant, { kind: 'ticket', id: record.no }), ended);
    }
    if (untold) continue;
    if (effect === 'start') await page(store, session, record, event);
    for (const ticket of await exposedBy(store, session, change))
      if (await isUnattended(store, session, ticket)) await page(store, session, ticket, { seq: ticket.seq });
  }
};
