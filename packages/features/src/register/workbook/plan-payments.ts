/** What a workbook says was paid: an opening position, and ordinary payments where it gives dates. */
import { currencyOf } from '@perennial/domain/contract/currency';
import type { Contract } from '@perennial/domain/contract/rules';
import { msg } from '@perennial/messages/message';
import { amountText } from '@perennial/messages/money';
import type { ContractOrigin, DatedPayment, OpeningSum } from '../records.ts';
import { mergeOutcome } from './compare.ts';
import type { Planning } from './planning.ts';
import type { Paid } from './read-money.ts';

const reference = '导入 / Imported';

const among = (payments: readonly DatedPayment[], { paidOn, amount }: DatedPayment): boolean =>
  payments.some((one) => one.paidOn === paidOn && one.amount === amount);

const sumOf = ({ paid, balance }: { paid?: number; balance?: number } = {}): OpeningSum | undefined => {
  if (paid !== undefined) return { paid };
  return balance === undefined ? undefined : { balance };
};

/** Rises with what has been paid. */
const credited = (sum: OpeningSum | undefined): number =>
  !sum ? 0 : 'paid' in sum ? sum.paid : -sum.balance;

export const planPayments = async (
  planning: Planning,
  { opening, payments, cell }: Paid,
  contract: Contract,
  origin: ContractOrigin,
  isNew: boolean,
): Promise<void> => {
  const { store, scope, changes, note, today } = planning;
  const { id, customer } = contract;
  const current = isNew ? undefined : sumOf(await store.openings.get(scope, id));
  const stored = isNew
    ? []
    : (await store.payments.list(scope, { contract: id })).items.filter(({ reversedOn }) => !reversedOn);
  const base = origin.payments ?? [];
  const added = payments.filter((one) => !among(base, one) && !among(stored, one));
  const removed = base.filter((one) => !among(payments, one));
  const outcome = mergeOutcome(origin.opening, opening, current);
  if (outcome === 'conflict' || (added.length > 0 && removed.some((one) => !among(stored, one))))
    return note(cell, msg('workbook.editedSince'), 'kept');

  // A vendor that keeps its sheet up to date has added to it what it has also recorded here.
  const isRaised =
    (outcome === 'take' && credited(opening) > credited(current)) || (added.length > 0 && removed.length > 0);
  if (isRaised && stored.some((one) => !among([...base, ...payments], one)))
    return note(cell, msg('workbook.paidSince'), 'kept');

  const text = (amount: number): string => amountText(amount, currencyOf(contract), 'zh-CN');
  const sumText = (sum: OpeningSum): string => text('paid' in sum ? sum.paid : sum.balance);
  const show = (field: string, old: string | null, next: string | null) =>
    isNew || planning.shown.push({ id, field, old, new: next });
  if (outcome === 'take') {
    changes.openings.push({ contract: id, sum: opening });
    show('paid' in opening ? 'paid' : 'balance', current ? sumText(current) : null, sumText(opening));
  }
  for (const { no, paidOn, amount } of stored.filter(
    (one) => one.reference === reference && among(removed, one),
  )) {
    changes.reversals.push({ no, reversedOn: today });
    show('payment', `${paidOn} ${text(amount)}`, null);
  }
  for (const payment of added) {
    changes.payments.push({ ...payment, contract: id, customer, reference });
    show('payment', null, `${payment.paidOn} ${text(payment.amount)}`);
  }
  Object.assign(origin, { opening, payments });
};
