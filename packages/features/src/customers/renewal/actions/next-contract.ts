import { weakenedClauses } from '@perennial/domain/contracts/concession/weakened';
import type { ContractDraft } from '@perennial/domain/contracts/contract/rules';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { startOf } from '@perennial/store/contracts/contract/effective';
import { currentTerms, draftOf, latestTerms } from '@perennial/store/contracts/contract/history';
import type { Session } from '@perennial/store/core/transaction';
import type { Amendment } from '@perennial/store/platform/run/port';
import { planContract, runOf } from '../../../contracts/contract/api/index.ts';
import { calendarVersions, pinnedContract } from '../../../contracts/sla/actions/pinning.ts';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { isAmendment } from '../queries/next.ts';
import type { Renewal } from '../records.ts';
import { fileOf, renewed } from '../rules/next-contract.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

type Offer = Pick<
  Renewal,
  'customer' | 'contract' | 'version' | 'next' | 'title' | 'from' | 'to' | 'fee' | 'currency' | 'option'
>;

/** `write` belongs in the transaction that records the agreement. */
export type Prepared = {
  file: Record<string, unknown>;
  write: (session: Session, agreement: { no: string }) => Promise<void>;
};

/** A contract without a fee stays so. */
const withOffered = (draft: ContractDraft, { fee, currency, option }: Offer): ContractDraft => ({
  ...draft,
  ...(option?.sla && { phases: undefined, unentered: undefined, ...option.sla }),
  ...(fee > 0 && { annualFee: { currency, amount: fee } }),
});

/** An imported contract has its number in its titles, and only the vendor can assign the next one. */
const withoutNumber = async (store: Store, scope: Scope, draft: ContractDraft): Promise<ContractDraft> => {
  const origin = await store.customerOrigins.get(scope, draft.customer);
  const { number } = origin?.contracts.find(({ id }) => id === draft.id) ?? {};
  const without = (title?: string): string | undefined => title?.replace(` ${number}`, '');
  return number ? { ...draft, title: without(draft.title), titleZh: without(draft.titleZh) } : draft;
};

/** Amendments since the offer carry over, unless they are worse than the terms that the owner was offered. */
const nextContract = async (store: Store, scope: Scope, offer: Offer) => {
  const { contracts } = store;
  const { contract: id, version, next, title } = offer;
  const [offered, newest] = await Promise.all([contracts.get(scope, id, version), contracts.get(scope, id)]);
  if (!offered || !newest) throw notFound(msg('contract.notFound', { contract: id }));
  const before = withOffered(await draftOf(contracts, scope, offered), offer);
  const latest = withOffered(
    await draftOf(contracts, scope, await latestTerms(contracts, scope, newest)),
    offer,
  );
  const source = await withoutNumber(
    store,
    scope,
    weakenedClauses(before, latest).length > 0 ? before : latest,
  );
  const file = fileOf({ ...renewed(source, offer), id: next, ...(title && { title, titleZh: title }) });
  const { draft, contract } = pinnedContract(file, await calendarVersions(store, scope));
  return {
    file,
    contracts: [{ contract: { ...contract, version: 1 }, draft, effectiveFrom: startOf(contract) }],
  };
};

/** The owner confirms the offer itself, so the amendment needs no other signature or notice. */
const nextVersion = async ({ store, now }: Deps, scope: Scope, offer: Offer) => {
  const { contract: id, from } = offer;
  const newest = await store.contracts.get(scope, id);
  if (!newest) throw notFound(msg('contract.notFound', { contract: id }));
  const replaced = await currentTerms(store.contracts, scope, newest, startOf({ ...newest, from }));
  const file = fileOf(withOffered(await draftOf(store.contracts, scope, replaced), offer));
  const checked = pinnedContract(file, await calendarVersions(store, scope));
  const how = { effectiveFrom: from, editedFrom: replaced.version, reason: undefined, now: now() };
  const plan = await planContract(store, scope, checked, how);
  const { contract, draft, effectiveFrom, later, isNew } = plan;
  if (!isNew) return { file, contracts: [] };
  return { file, contracts: [{ contract, draft, effectiveFrom }, ...later], run: runOf(plan) };
};

/** Validates what an offer leads to. @throws DomainError `request.invalid` */
export const prepareContract = async (deps: Deps, scope: Scope, offer: Offer): Promise<Prepared> => {
  const { store } = deps;
  const { file, ...versions }: Pick<Prepared, 'file'> & Omit<Amendment, 'reason'> = isAmendment(offer)
    ? await nextVersion(deps, scope, offer)
    : await nextContract(store, scope, offer);
  return { file, write: (session, { no }) => store.addContract(session, scope, { ...versions, reason: no }) };
};
