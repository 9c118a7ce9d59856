/** Sets units aside for tickets that are being opened, in the transaction that opens them. */

import { grant } from '@perennial/domain/contracts/entitlement/grants';
import { openHolding } from '@perennial/domain/contracts/entitlement/open-counter';
import { reserve } from '@perennial/domain/contracts/entitlement/reserve';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import type { KnownContracts } from '../../desk/ticket/known-contracts.ts';
import type { Entry } from '../../platform/audit/entry.ts';
import { approvedOverdraw } from './approved-overdraw.ts';
import { reserveAtOpening } from './as-far-as.ts';
import { type Book, type Cause, counterId, holdingId, isCounted, openBook, type Ticket } from './book.ts';
import type { HoldingRow } from './holding-row.ts';
import type { EntitlementRefusal, TicketEntitlement } from './port.ts';
import { type Asks, type Use, unitsForeseen, useOf } from './use-of.ts';
import { entitlementOf } from './view.ts';

type Asking = Ticket & Asks & Parameters<typeof unitsForeseen>[1];

export type Opening = { record: Asking; cause: Cause };

export type Reserved = {
  refused: Map<string, EntitlementRefusal>;
  granted: Map<string, TicketEntitlement>;
  entries: Entry[];
};

export type Reservation = { record: Ticket; use: Use; units: number; cause: Cause };

/** Of two tickets that find the same approval one is first: both change the counter, and the second looks again. */
const overdraw = async (
  { rows }: StoreContext,
  session: Session,
  book: Book,
  { record, use, cause }: Reservation,
  { free, units }: EntitlementRefusal,
): Promise<boolean> => {
  const counter = book.counterOf(record, use);
  const found = await approvedOverdraw(rows, session, { record, use, units, used: counter.grants ?? [] });
  if (!found) return false;
  const allowed = grant(counter, {
    approval: found.approval,
    units: found.units - free,
    at: cause.since ?? use.at,
  });
  const outcome = reserveAtOpening(allowed, openHolding(allowed, record.no), units, use.clause.atZero);
  if (!outcome.ok) return false;
  book.enter(record, use, { ...outcome, uncovered: 0 }, 'reserved', cause);
  return true;
};

const take = (book: Book, { record, use, units, cause }: Reservation): EntitlementRefusal | undefined => {
  const counter = book.counterOf(record, use);
  // The desk's days are days on site, and most tickets need none.
  const act = use.service === 'desk' && use.unit === 'days' ? reserve : reserveAtOpening;
  const outcome = act(counter, openHolding(counter, record.no), units, use.clause.atZero);
  if (outcome.ok) {
    book.enter(record, use, { ...outcome, uncovered: 0 }, 'reserved', cause);
    return undefined;
  }
  const { service, unit, period } = use;
  return { service, unit, period, limit: counter.limit, code: outcome.refused, free: outcome.free, units };
};

/**
 * Reserves in the given order, so the first of two gets the last unit. The result's keys are `{tenant}/{no}`.
 * A refused reservation changes nothing. `released` are the empty holdings of work that is booked again.
 */
export const reserveEach = async (
  store: StoreContext,
  session: Session,
  reservations: Reservation[],
  released: HoldingRow[] = [],
): Promise<Reserved> => {
  const reserved: Reserved = { refused: new Map(), granted: new Map(), entries: [] };
  if (reservations.length === 0) return reserved;
  const ids = reservations.flatMap(({ record, use }) => (isCounted(use) ? [counterId(record, use)] : []));
  const book = await openBook(store.rows, session, ids, released);
  for (const one of reservations) {
    const refusal = take(book, one);
    if (refusal?.code === 'approval.needed' && (await overdraw(store, session, book, one, refusal))) continue;
    if (refusal) reserved.refused.set(holdingId(one.record), refusal);
  }
  for (const { record } of reservations) {
    const row = book.holdingOf(record);
    if (row) reserved.granted.set(row._id, entitlementOf(row));
  }
  await book.write();
  return { ...reserved, entries: book.entries() };
};

/** Tickets that draw nothing appear in neither map of the result. */
export const reserveAll = (
  store: StoreContext,
  session: Session,
  openings: Opening[],
  contractOf: Awaited<ReturnType<KnownContracts>>,
): Promise<Reserved> =>
  reserveEach(
    store,
    session,
    openings.flatMap(({ record, cause }): Reservation[] => {
      const contract = contractOf(record);
      const use = contract && useOf(contract, record);
      return use ? [{ record, cause, use, units: unitsForeseen(use, record) }] : [];
    }),
  );
