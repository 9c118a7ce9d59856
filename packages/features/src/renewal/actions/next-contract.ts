import { weakenedClauses } from '@perennial/domain/concession/weakened';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { startOf } from '@perennial/store/contract/effective';
import { draftOf, latestTerms } from '@perennial/store/contract/history';
import type { Session } from '@perennial/store/core/transaction';
import { pinnedContract } from '../../service-plan/actions/plans.ts';
import { calendarVersions } from '../../sla/actions/pinning.ts';
import type { Store } from '../../store.ts';
import type { Renewal } from '../records.ts';
import { fileOf, renewed } from '../rules/next-contract.ts';

type Offer = Pick<Renewal, 'contract' | 'version' | 'next' | 'title' | 'from' | 'to' | 'fee' | 'currency'>;

/** Amendments since the offer carry over, unless they are worse than the terms that the owner was offered. */
export const nextFileOf = async (
  { contracts }: Store,
  scope: Scope,
  offer: Offer,
): Promise<Record<string, unknown>> => {
  const { contract: id, version, next, title, fee, currency } = offer;
  const [offered, newest] = await Promise.all([contracts.get(scope, id, version), contracts.get(scope, id)]);
  if (!offered || !newest) throw notFound(msg('contract.notFound', { contract: id }));
  const annualFee = { currency, amount: fee };
  const before = { ...(await draftOf(contracts, scope, offered)), annualFee };
  const latest = {
    ...(await draftOf(contracts, scope, await latestTerms(contracts, scope, newest))),
    annualFee,
  };
  const source = weakenedClauses(before, latest).length > 0 ? before : latest;
  return fileOf({ ...renewed(source, offer), id: next, ...(title && { title, titleZh: title }) });
};

/**
 * Validates a new contract, and returns the write for the transaction that records the agreement.
 * @throws DomainError `request.invalid`
 */
export const prepareContract = async (
  store: Store,
  scope: Scope,
  file: unknown,
): Promise<(session: Session, agreement: { no: string }) => Promise<void>> => {
  const { draft, contract } = pinnedContract(file, await calendarVersions(store, scope));
  const first = { contract: { ...contract, version: 1 }, draft, effectiveFrom: startOf(contract) };
  return (session, { no }) => store.addContract(session, scope, { ...first, reason: no });
};
