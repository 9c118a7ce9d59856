/** What a workbook says was paid: an opening position, and ordinary payments where it gives dates. */
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { amountText } from '@perennial/messages/format/money';
import { msg } from '@perennial/messages/message';
import type { ContractOrigin, DatedPayment, OpeningSum } from '../records.ts';
import { isSame, mergeOutcome, pairUp } from './compare.ts';
import { isCorrection, type Planning } from './planning.ts';
import type { Paid } from './read-money.ts';

const mark = '导入 / Imported';

/** Each of `others` takes away one payment of its date and amount. */
const without = <P extends DatedPayment>(payments: readonly P[], others: readonly DatedPayment[]): P[] => {
  const pairs = pairUp(payments, others, [(a, b) => a.paidOn === b.paidOn && a.amount === b.amount]);
  return payments.filter((one) => !pairs.has(one));
};

const sumOf = ({ paid, balance }: { paid?: number; balance?: number } = {}): OpeningSum | undefined => {
  if (paid !== undefined) return { paid };
  return balance === undefined ? undefined : { balance };
};

/** Rises with what has been paid. */
const credited = (sum: OpeningSum | undefined): number =>
  !sum ? 0 : 'paid' in sum ? sum.paid : -sum.balance;

/**
 * A file may hold only some payments, such as a month's. What it lacks of the earlier imports stays, unless it brings
 * something new that the vendor calls a correction.
 */
const replacesEarlier = (
  planning: Planning,
  paid: Paid,
  origin: ContractOrigin,
  currency: string,
): boolean => {
  const { opening, payments, cell } = paid;
  const { payments: base = [] } = origin;
  const listed = (dated: DatedPayment[], sum: number): string =>
    [...dated, ...(sum === 0 ? [] : [{ paidOn: '', amount: Math.abs(sum) }])]
      .map(({ paidOn, amount }) => `${paidOn} ${amountText(amount, currency, 'zh-CN')}`.trim())
      .join(', ');
  const gone = listed(without(base, payments), opening ? 0 : credited(origin.opening));
  const added = listed(without(payments, base), isSame(opening, origin.opening) ? 0 : credited(opening));
  if (!gone || (added && isCorrection(planning, cell, added, gone))) return true;
  planning.note(cell, msg('workbook.paymentsKept'), 'kept');
  return false;
};

/** Returns the opening sum if that changes. */
export const planPayments = async (
  planning: Planning,
  paid: Paid,
  contract: Contract,
  origin: ContractOrigin,
  isNew: boolean,
): Promise<OpeningSum | undefined> => {
  const { store, scope, changes, note, today } = planning;
  const { id, customer } = contract;
  const current = isNew ? undefined : sumOf(await store.openings.get(scope, id));
  // The sheet has a contract's own payment whole, also where a part of it settles another contract.
  const stored = (isNew ? [] : await store.accounts.payments(scope, contract))
    .filter((one) => !one.reversedOn && (!one.isForContract || one.contract === id))
    .map((one) => (one.isForContract ? { ...one, amount: one.total ?? one.amount } : one));
  const base = origin.payments ?? [];
  const { payments, cell } = paid;
  const isWhole = replacesEarlier(planning, paid, origin, currencyOf(contract));
  const opening = paid.opening ?? (isWhole ? undefined : origin.opening) ?? { paid: 0 };
  const added = without(without(payments, base), without(stored, base));
  const [removed, kept] = isWhole ? [without(base, payments), []] : [[], without(base, payments)];
  const outcome = mergeOutcome(origin.opening, opening, current);
  if (outcome === 'conflict' || (added.length > 0 && without(removed, stored).length > 0))
    return note(cell, msg('workbook.editedSince'), 'kept');

  // A vendor that keeps its sheet up to date has added to it what it has also recorded here.
  const isRaised =
    (outcome === 'take' && credited(opening) > credited(current)) || (added.length > 0 && removed.length > 0);
  if (isRaised && without(stored, [...removed, ...payments]).length > 0)
    return note(cell, msg('workbook.paidSince'), 'kept');

  const text = (amount: number): string => amountText(amount, currencyOf(contract), 'zh-CN');
  const sumText = (sum: OpeningSum): string => text('paid' in sum ? sum.paid : sum.balance);
  const show = (field: string, old: string | null, next: string | null) =>
    isNew || planning.shown.push({ id, field, old, new: next });
  if (outcome === 'take') {
    show('paid' in opening ? 'paid' : 'balance', current ? sumText(current) : null, sumText(opening));
  }
  const imported = stored.filter(({ reference }) => reference.endsWith(mark));
  for (const { no, paidOn, amount } of without(imported, without(imported, removed))) {
    changes.reversals.push({ no, reversedOn: today });
    show('payment', `${paidOn} ${text(amount)}`, null);
  }
  for (const payment of added) {
    const reference = payment.reference ? `${payment.reference} · ${mark}` : mark;
    changes.payments.push({ ...payment, contract: id, customer, reference });
    show('payment', null, `${payment.paidOn} ${text(payment.amount)}`);
  }
  Object.assign(origin, {
    opening,
    payments: [...kept, ...payments].map(({ paidOn, amount }) => ({ paidOn, amount })),
  });
  return outcome === 'take' ? opening : undefined;
};
