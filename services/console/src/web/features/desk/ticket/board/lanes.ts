/** Splits the board into swimlanes: a single one, or one per customer. */
import type { Answers } from '../../../../api/reporting.ts';

export type Column = Answers['tickets']['board']['columns'][number];
export type Lane = { customer?: string; columns: Column[] };

/** A customer's lane counts only the cards that were loaded. */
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
