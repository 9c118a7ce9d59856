/** The board cut into rows: one for all, or one for each customer; each has the same columns. Pure. */
import type { Answers } from '../../../api/reporting.ts';

export type Column = Answers['tickets']['board']['columns'][number];
export type Lane = { customer?: string; columns: Column[] };

/** A customer's lane counts the cards that are shown; whatever lies beyond them is in nobody's lane. */
export const lanesOf = (columns: Column[], by: 'customer' | undefined): Lane[] => {
  if (by === undefined) return [{ columns }];
  const customers = [...new Set(columns.flatMap(({ cards }) => cards.map(({ customer }) => customer)))];
  return customers.toSorted().map((customer) => ({
    customer,
    columns: columns.map((column) => {
      const cards = column.cards.filter((card) => card.customer === customer);
      return { ...column, cards, total: cards.length };
    }),
  }));
};
