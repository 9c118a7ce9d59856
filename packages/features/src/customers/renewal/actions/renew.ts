import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import { latestTerms } from '@perennial/store/contracts/contract/history';
import { hashOf } from '@perennial/store/core/hash';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import type { RenewalInput } from '../model.ts';
import { lossOf } from '../queries/loss.ts';
import { asEntered, haveSameTerms, isAgreed, latestRenewal, nextContractOf } from '../queries/next.ts';
import type { OfferedOption, Renewal } from '../records.ts';
import { nextTerm, renewed } from '../rules/next-contract.ts';
import { prepareContract } from './next-contract.ts';
import { showInReview } from './show-in-review.ts';
import { endRenewal, withdrawOffers, withdrawOpenOffer } from './withdraw.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

const conflict = (message: Message): DomainError => new DomainError('record.illegalTransition', message);

/** Only an annual review's option can lie within the term. `approval` is one that the owner has been asked for already. */
type Offer = RenewalInput & { option?: OfferedOption; approval?: string | undefined };

const requireRenewable = async (
  store: Store,
  scope: Scope,
  contract: Contract,
  amends: boolean,
): Promise<void> => {
  const next = !amends && (await nextContractOf(store, scope, contract));
  if (next) throw conflict(msg('renewal.renewed', { next: next.id }));
  if (await lossOf(store, scope, contract.customer)) throw conflict(msg('renewal.lost'));
  if (amends) return;
  const { items } = await store.annualReviews.list(scope, { contract: contract.id, state: 'accepted' });
  const accepted = items.find(({ draft }) => draft?.id !== contract.id);
  if (accepted) throw conflict(msg('renewal.acceptedInReview', { no: accepted.no }));
};

const unusedId = async (
  store: Store,
  scope: Scope,
  { id: own }: Contract,
  wanted: string,
): Promise<string> => {
  const { items: offers } = await store.renewals.list(scope, { state: 'pending' });
  for (let n = 1; ; n += 1) {
    const id = n === 1 ? wanted : `${wanted.slice(0, 60)}-${n}`;
    const isOffered = offers.some(({ contract, next }) => next === id && contract !== own);
    if (!isOffered && !(await store.contracts.get(scope, id))) return id;
  }
};

/** Replaces the contract's open offer. The same input again returns the first renewal. */
export const renew = async (deps: Deps, scope: Scope, contract: Contract, input: Offer): Promise<Renewal> => {
  const { store, now } = deps;
  const { id, customer } = contract;
  const usual = nextTerm(contract, input.from);
  const { fee, title, onPaper, option, approval, from = usual.from, to = usual.to } = input;
  const amends = from <= contract.to;
  if (amends && !option) throw invalidField('/from', 'overlap', msg('renewal.overlaps', { to: contract.to }));
  if (to <= from && !amends) throw invalidField('/to', 'order', msg('renewal.endsBeforeStart'));
  const isSame = (one: Renewal): boolean =>
    haveSameTerms(one, { fee, from, to }) &&
    one.onPaper === onPaper &&
    one.title === title &&
    one.option?.review === option?.review &&
    one.option?.number === option?.number;
  const last = await latestRenewal(store, scope, id);
  if (last && (last.state === 'pending' || isAgreed(last)) && isSame(last)) return last;
  // Its job withdraws an offer that is outdated, together with its approval.
  if (!approval) await requireRenewable(store, scope, contract, amends);
  if (!onPaper && !option && (await ownersOf(store, scope, customer)).length === 0)
    throw invalidField('/onPaper', 'noOwner', msg('renewal.noOwner'));

  const current = await latestTerms(store.contracts, scope, contract);
  const offer = {
    customer,
    contract: id,
    version: current.version,
    termsHash: hashOf(current),
    next: amends ? id : await unusedId(store, scope, contract, renewed(current, { from, to }).id),
    title,
    from,
    to,
    fee,
    oldFee: current.annualFee?.amount,
    currency: currencyOf(current),
    onPaper,
    option,
    approval,
  };
  const { write } = await prepareContract(deps, scope, offer);
  await (option ? withdrawOpenOffer : withdrawOffers)(store, scope, id, isSame);
  const renewal = await store.renewals.create(
    scope,
    { ...offer, state: 'pending', openedAt: now() },
    onPaper ? 'recorded' : 'offered',
    onPaper ? write : (session, record) => showInReview(store, session, scope, record),
  );
  if (!isSame(renewal)) throw conflict(msg('contract.changedMeanwhile', { id }));
  return renewal;
};

/** Asks the owner to confirm a renewal on paper, as its contract now states it. */
export const requestAgain = async (
  { store, now }: Deps,
  scope: Scope,
  renewal: Renewal,
): Promise<Renewal> => {
  const { no, approval: _approval, remark: _remark, ...entry } = await asEntered(store, scope, renewal);
  await endRenewal(store, scope, no, 'entered');
  return store.renewals.create(scope, { ...entry, state: 'pending', openedAt: now() }, 'recorded');
};
