/** Records and allocates the payments of a customer. `sources` are those of all its contracts. */

import { totalOf } from '@perennial/domain/billing/ledger/rules';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { includes } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { z } from 'zod';
import type { UseCaseDeps } from '../../../deps.ts';
import type { customerPaymentBody, Share } from '../model.ts';
import { paymentsIn, type SettlingPayment } from '../queries/payments.ts';
import type { Payment } from '../records.ts';
import { currencyOn, type Sources } from '../rules/postings.ts';
import { type Attempt, enter, identicalTo, requirePast } from './enter.ts';
import { postLedger } from './post.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;
type Received = z.output<typeof customerPaymentBody> & Attempt;

const inCurrency = (sources: readonly Sources[], currency: string): Sources[] =>
  sources.filter(({ versions }) => versions.some(({ contract }) => currencyOf(contract) === currency));

const onlyCurrency = (sources: readonly Sources[]): string => {
  const [currency, other] = new Set(
    sources.flatMap(({ versions }) => versions.map(({ contract }) => currencyOf(contract))),
  );
  if (!currency) throw invalidField('', 'noContract', msg('statement.noContract'));
  if (other) throw invalidField('/currency', 'required', msg('statement.whichCurrency'));
  return currency;
};

const checkAllocation = (
  sources: readonly Sources[],
  { amount, currency }: Pick<SettlingPayment, 'amount' | 'currency'>,
  allocation: readonly Share[],
): void => {
  const known = inCurrency(sources, currency).map(({ contract }) => contract.id);
  for (const [i, { contract }] of allocation.entries())
    if (!known.includes(contract))
      throw invalidField(
        `/allocation/${i}/contract`,
        'unknown',
        msg('statement.notAllocatable', { contract, currency }),
      );
  if (
    allocation.some((share) => share.amount * amount < 0) ||
    Math.abs(totalOf(allocation)) > Math.abs(amount)
  )
    throw invalidField('/allocation', 'range', msg('statement.overAllocated'));
};

const namedIn = (sources: readonly Sources[], id: string): Sources => {
  const named = sources.find(({ contract }) => contract.id === id);
  if (!named) throw invalidField('/contract', 'unknown', msg('contract.notFound', { contract: id }));
  return named;
};

/** One transfer may be entered in equal parts under two contracts. */
const isIdentical = (one: SettlingPayment, given: Received, currency: string): boolean =>
  !one.reversedOn &&
  one.amount === given.amount &&
  one.paidOn === given.paidOn &&
  one.reference === (given.reference ?? '') &&
  one.currency === currency &&
  (given.contract === undefined ||
    given.contract === one.contract ||
    (!one.isForContract && one.settles.some(({ contract }) => contract === given.contract)));

/** @throws DomainError `register.conflict` for an identical payment, unless it is `separate` or the request is repeated. */
export const receivePayment = async (
  deps: Deps,
  scope: Scope,
  sources: readonly Sources[],
  given: Received,
): Promise<Payment & { repeated?: true }> => {
  const { amount, paidOn, reference = '', allocation = [], request, separate } = given;
  const named = given.contract === undefined ? undefined : namedIn(sources, given.contract);
  const { currency = named ? currencyOn(named.versions, paidOn) : onlyCurrency(sources) } = given;
  const known = paymentsIn(sources);
  const repeat = known.find((one) => one.request === request);
  if (repeat) return { ...repeat, repeated: true };
  const identical = !separate && known.find((one) => isIdentical(one, given, currency));
  if (identical) throw identicalTo(identical);

  const latestFirst = inCurrency(named ? [named] : sources, currency).sort((a, b) =>
    b.contract.to.localeCompare(a.contract.to),
  );
  const holder = latestFirst.find(({ contract }) => includes(contract, paidOn)) ?? latestFirst[0];
  if (!holder)
    throw invalidField(
      '/currency',
      'currency',
      msg(named ? 'statement.otherCurrency' : 'statement.noContractIn', { currency }),
    );
  const { contract, versions } = holder;
  requirePast('/paidOn', paidOn, contract, deps.now());
  checkAllocation(sources, { amount, currency }, allocation);
  const payment = {
    amount,
    paidOn,
    ...(currency !== currencyOn(versions, paidOn) && { currency }),
    reference,
    allocation,
    contract: contract.id,
    ...(named && { isForContract: true as const }),
    customer: contract.customer,
    openedAt: deps.now(),
  };
  return enter(deps, scope, deps.store.payments, payment, { request, separate });
};

export const allocatePayment = async (
  { store, now }: Deps,
  scope: Scope,
  sources: readonly Sources[],
  payment: SettlingPayment,
  allocation: Share[],
): Promise<void> => {
  const { no } = payment;
  checkAllocation(sources, payment, allocation);
  await store.payments.update(scope, no, (old) => {
    if (old.reversedOn)
      throw new DomainError('record.illegalTransition', msg('statement.isReversed', { no }));
    if (!old.isForContract && JSON.stringify(old.allocation) === JSON.stringify(allocation)) return undefined;
    return {
      record: { ...old, allocation, isForContract: undefined },
      action: 'allocated',
      changes: [{ path: '/allocation', old: old.allocation, new: allocation }],
    };
  });
  await postLedger(store, scope, payment.customer, now());
};
