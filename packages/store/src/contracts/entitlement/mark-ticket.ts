/** Notes on a ticket's holding what was priced or ordered under it, and counts the ticket again. */
import type { Scope } from '@perennial/domain/scope/rules';
import { canonicalize } from '../../core/canonicalize.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { ticketGoingOn } from '../../desk/ticket/going-on.ts';
import type { TicketRepository } from '../../desk/ticket/repository.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { holdingId } from './book.ts';
import type { Draws } from './draws.ts';
import type { HoldingRow } from './holding-row.ts';
import { followAll } from './settle.ts';

type Deps = Parameters<typeof followAll>[3] & { tickets: TicketRepository };

type Marks = Required<Pick<HoldingRow, 'priced' | 'ordered'>>;

/** `edit` also gets the number of the ticket that goes on, which differs after a merge. */
export type MarkTicket = (
  session: Session,
  scope: Scope,
  no: string,
  edit: (old: Marks, no: string) => Partial<Marks>,
) => Promise<void>;

export const markTicket =
  (context: StoreContext, deps: Deps): MarkTicket =>
  async (session, scope, no, edit) => {
    const { rows, now } = context;
    const { actor, requestId } = scope;
    const record = await ticketGoingOn(deps.tickets, scope, no);
    const row = record && (await rows.holdings.findOne({ _id: holdingId(record) }, { session }));
    if (!record || !row) return;
    const old = { priced: row.priced ?? [], ordered: row.ordered ?? [] };
    // MongoDB would store an undefined member as null.
    const marks: Marks = JSON.parse(JSON.stringify({ ...old, ...edit(old, record.no) }));
    if (canonicalize(marks) === canonicalize(old)) return;
    await rows.holdings.updateOne({ _id: row._id }, { $set: marks }, { session });
    const cause = {
      since: now(),
      at: new Date(now()).toISOString(),
      actor: { id: actor.id, kind: actor.kind },
      cause: { requestId },
    };
    await appendAudit(rows, session, await followAll(context, session, [{ record, cause }], deps));
  };

export const pricedDraws = (mark: MarkTicket): Pick<Draws, 'excludePriced' | 'includeAgain'> => ({
  excludePriced: (session, scope, ticket, visit) =>
    mark(session, scope, ticket, ({ priced }, no) => ({ priced: [...new Set([...priced, visit ?? no])] })),
  includeAgain: (session, scope, ticket) =>
    mark(session, scope, ticket, ({ priced }, no) => ({ priced: priced.filter((one) => one !== no) })),
});
