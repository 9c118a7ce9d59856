/** Updates the board for one changed ticket without refetching. */

import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import { nobody } from '@perennial/domain/desk/ticket/rules';
import type { TicketFilter } from '../search.ts';
import type { Column } from './lanes.ts';

type Card = Column['cards'][number];

const isWanted = (card: Card, { level, customer, site, module, assignee, tag }: TicketFilter): boolean =>
  (level?.includes(card.level) ?? true) &&
  (customer ?? card.customer) === card.customer &&
  (site === undefined || site === (card.isSiteUnknown ? unknownPlace : card.site)) &&
  (module === undefined || module === (card.isModuleUnknown ? unknownPlace : card.module)) &&
  (tag === undefined || (card.tags ?? []).includes(tag)) &&
  (assignee === undefined || assignee === (card.assignee ?? nobody));

/** Tickets without a due time sort last. */
const toBreach = ({ urgent }: Card): number => urgent?.toBreachMs ?? Number.POSITIVE_INFINITY;

const inserted = (cards: readonly Card[], card: Card): Card[] => {
  const at = cards.findIndex((other) => toBreach(other) > toBreach(card));
  return at < 0 ? [...cards, card] : cards.toSpliced(at, 0, card);
};

/** Totals may be off for a ticket beyond the loaded cards, until the next refetch. */
export const withCard = (columns: Column[], card: Card, filter: TicketFilter): Column[] => {
  const known = columns.flatMap(({ cards }) => cards).find(({ no }) => no === card.no);
  // A stale event, replayed after a reconnect.
  if (known && known.rev > card.rev) return columns;
  return columns.map((column) => {
    const others = column.cards.filter(({ no }) => no !== card.no);
    const total = column.total - (column.cards.length - others.length);
    return column.state === card.state && isWanted(card, filter)
      ? { ...column, total: total + 1, cards: inserted(others, card) }
      : { ...column, total, cards: others };
  });
};
