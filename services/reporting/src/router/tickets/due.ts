import { openStates, type TicketStateName } from '@perennial/domain/desk/ticket/rules';
import { iso } from '@perennial/domain/time/iso';
import { byTimeToBreach } from '../../board/board.ts';
import { loadOpen } from '../../board/load.ts';
import { cardsOf } from '../../views/cards.ts';
import { dueInput } from '../inputs.ts';
import { procedureFor } from '../trpc.ts';

/** The open tickets in one list, the one that breaches next at the top; `total` counts those beyond `limit`, too. */
export const due = procedureFor('ticket.read')
  .input(dueInput)
  .query(async ({ ctx, input: { limit, state, ...filter } }) => {
    const { records, complete } = await loadOpen(ctx.store.tickets, ctx.scope, filter);
    const now = ctx.now();
    const states: readonly TicketStateName[] = state ?? openStates;
    const wanted = records.filter((record) => states.includes(record.state));
    const cards = await cardsOf(ctx.store, ctx.scope, wanted, now);
    return {
      asOf: iso(now),
      complete,
      total: cards.length,
      items: cards.sort(byTimeToBreach).slice(0, limit),
    };
  });
