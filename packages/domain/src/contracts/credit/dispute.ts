/** The vendor's commands move a disputed credit on, but only the customer ends the customer's dispute. */
import type { Credit, CreditState } from './rules.ts';

/** A waiver or a choice has the customer's consent, so it ends the dispute too. */
export const isDisputedByCustomer = ({
  history,
  guarantee,
}: Pick<Credit, 'history' | 'guarantee'>): boolean =>
  guarantee === undefined &&
  history.findLast(({ actor, to }) => actor.kind === 'customer' || to === 'waived')?.to === 'disputed';

const owed: readonly CreditState[] = ['proposed', 'agreed', 'applied'];

/** The state that statements and reports show. */
export const reportedState = (credit: Credit): CreditState =>
  owed.includes(credit.state) && isDisputedByCustomer(credit) ? 'disputed' : credit.state;

export const stateAfterDispute = ({ state, history }: Credit): CreditState =>
  state === 'disputed' ? (history.findLast(({ to }) => to === 'disputed')?.from ?? 'proposed') : state;
