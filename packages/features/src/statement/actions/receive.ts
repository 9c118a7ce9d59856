/** Records and allocates the payments of a customer. `sources` are those of all its contracts. */
import { currencyOf } from '@perennial/domain/contract/currency';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { totalOf } from '@perennial/domain/ledger/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { includes } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { z } from 'zod';
import type { UseCaseDeps } from '../../deps.ts';
import type { customerPaymentBody, Share } from '../model.ts';
import { paymentsIn, type SettlingPayment } from '../queries/payments.ts';
import type { Payment } from '../records.ts';
import { currencyOn, type Sources } from '../rules/postings.ts';
import { enter, requirePast } from './enter.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;
type Received = Omit<z.output<typeof customerPaymentBody>, 'separate'> & Pick<Payment, 'copy'>;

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

export const receivePayment = (
  deps: Deps,
  scope: Scope,
  sources: readonly Sources[],
  { currency = onlyCurrency(sources), reference = '', allocation = [], ...given }: Received,
): Promise<Payment & { repeated?: true }> => {
  const { amount, paidOn } = given;
  const same = paymentsIn(sources).find(
    (one) =>
      !one.reversedOn &&
      one.amount === amount &&
      one.paidOn === paidOn &&
      one.reference === reference &&
      one.currency === currency,
  );
  const latestFirst = inCurrency(sources, currency).sort((a, b) =>
    b.contract.to.localeCompare(a.contract.to),
  );
  // The store recognises a repeat only under the same contract.
  const holder =
    latestFirst.find(({ contract }) => (same ? contract.id === same.contract : includes(contract, paidOn))) ??
    latestFirst[0];
  if (!holder) throw invalidField('/currency', 'currency', msg('statement.noContractIn', { currency }));
  const { contract, versions } = holder;
  requirePast('/paidOn', paidOn, contract, deps.now());
  checkAllocation(sources, { amount, currency }, allocation);
  return enter(deps, scope, deps.store.payments, {
    ...given,
    ...(currency !== currencyOn(versions, paidOn) && { currency }),
    reference,
    allocation,
    contract: contract.id,
    customer: contract.customer,
    openedAt: deps.now(),
  });
};

export const allocatePayment = async (
  { store }: Deps,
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
    if (JSON.stringify(old.allocation) === JSON.stringify(allocation)) return undefined;
    return {
      record: { ...old, allocation },
      action: 'allocated',
      changes: [{ path: '/allocation', old: old.allocation ?? null, new: allocation }],
    };
  });
};
