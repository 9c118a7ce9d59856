import type { Credit } from '@perennial/domain/contracts/credit/rules';

export const goesToNextFee = ({ state, history }: Credit): boolean =>
  state === 'applied' && history.findLast(({ settlement }) => settlement)?.settlement === 'next-fee';

/** An agreed credit that no invoice has offset goes on to the next fee. */
export const isCarried = (credit: Credit): boolean => credit.state === 'agreed' || goesToNextFee(credit);
