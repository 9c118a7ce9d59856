/** Decides whether an amendment takes something from the past, so that the owner must sign it. */

import type { DiffContext } from '@perennial/compose/contract-diff/rows';
import {
  type Clause,
  movesPastDays,
  weakenedClauses,
  worseClauses,
} from '@perennial/domain/contracts/concession/weakened';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { diffContracts, slaTargets } from '@perennial/domain/contracts/contract/diff';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import { periodOn } from '@perennial/domain/contracts/contract/periods';
import type { Contract, ContractDraft } from '@perennial/domain/contracts/contract/rules';
import { invalidField } from '@perennial/domain/errors';
import type { Change } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt, earlier, later } from '@perennial/domain/time/dates';
import { localName } from '@perennial/messages/format/name';
import { msg } from '@perennial/messages/message';
import type { ConcessionDraft } from '@perennial/store/contracts/concession/port';
import { endOf, startOf } from '@perennial/store/contracts/contract/effective';
import {
  feeFor,
  historyOf,
  inForceAt,
  type VersionInForce,
} from '@perennial/store/contracts/contract/history';
import type { Proposed } from '@perennial/store/contracts/contract/port';
import { everyItem } from '@perennial/store/every-item';
import type { RenewalCheck } from '../../../hooks.ts';
import { rowsIn } from '../../../platform/record/register-rows.ts';
import { hooks } from '../../../registry/hooks.ts';
import type { Store } from '../../../store.ts';
import { targetsOf } from '../../sla/actions/targets.ts';
import { type Amendment, amendmentTexts, type Breach } from './amendment-texts.ts';

export type Proposal = {
  contract: Contract;
  draft: ContractDraft;
  effectiveFrom: number;
  /** The amendments that follow it, with its changes. */
  later: Proposed[];
  reason: string | undefined;
  now: number;
};

const withdrawnBreaches = async (store: Store, { tenant }: Scope, proposal: Proposal): Promise<Breach[]> => {
  const { contract, effectiveFrom, now } = proposal;
  const targets = await targetsOf(store, tenant, {
    contracts: [contract],
    proposed: [proposal, ...proposal.later],
    now,
    keepsUntil: () => effectiveFrom,
  });
  const isPast = (dueAt: number | null): boolean => dueAt !== null && dueAt <= now;
  return targets.flatMap(({ ticket, clocks }) =>
    clocks
      .filter(({ kind, oldDueAt, newDueAt }) => kind === 'sla' && isPast(oldDueAt) && !isPast(newDueAt))
      .map(({ clock }) => ({ ticket, clock })),
  );
};

const creditsOf = async (
  store: Store,
  scope: Scope,
  contract: string,
  breaches: Breach[],
): Promise<number> => {
  if (breaches.length === 0) return 0;
  const keys = new Set(breaches.map(({ ticket, clock }) => `${ticket}/${clock}`));
  const owed = await everyItem((page) =>
    store.credits.list(scope, { ...page, contract, state: ['proposed', 'disputed', 'agreed', 'applied'] }),
  );
  return owed
    .filter(({ credit }) =>
      credit.evidence.some((one) => one.kind === 'breach' && keys.has(`${one.ticket}/${one.clock}`)),
    )
    .reduce((sum, { credit }) => sum + credit.amount, 0);
};

const withVersion = (history: VersionInForce[], proposal: Proposal): VersionInForce[] => [
  ...history.filter(({ since }) => since < proposal.effectiveFrom),
  { since: proposal.effectiveFrom, contract: proposal.contract },
  ...history
    .filter(({ since, contract }) => since > proposal.effectiveFrom && contract.version > 1)
    .map(({ since, contract }) => ({
      since,
      contract: proposal.later.find(({ effectiveFrom }) => effectiveFrom === since)?.contract ?? contract,
    })),
];

/** Its clauses, with the term as the contract will have it in the end. */
const withFinalTerm = ({ draft, later: following }: Proposal): ContractDraft => ({
  ...draft,
  to: following.at(-1)?.draft.to ?? draft.to,
});

const termPaths = ['/from', '/to', '/timeZone', '/periods'];

/** The term is compared with the newest version, and the clauses with the one that they replace. */
const changesOf = (newest: Contract, replaced: ContractDraft, draft: ContractDraft): Change[] => {
  const term = diffContracts(newest, draft).filter(({ path }) => termPaths.includes(path));
  const clauses = diffContracts(replaced, draft).filter(({ path }) => !termPaths.includes(path));
  if (isEntered(replaced, 'sla') || !isEntered(draft, 'sla')) return [...term, ...clauses];
  // The vendor's own targets were never agreed, so each agreed target is new.
  return [...term, ...clauses.filter(({ path }) => !path.startsWith('/levels/')), ...slaTargets(draft)];
};

const namesOf = async (store: Store, scope: Scope): Promise<DiffContext['nameOf']> => {
  const rows = {
    people: await rowsIn(store, scope, 'people'),
    groups: await rowsIn(store, scope, 'groups'),
    sites: await rowsIn(store, scope, 'sites'),
    modules: await rowsIn(store, scope, 'modules'),
  };
  return (register, id, locale) => {
    const row = rows[register].find((one) => one.id === id);
    return row && localName(row, locale);
  };
};

/** The contract before an amendment. `replaced` is in force on the day on which that takes effect. */
type Before = { history: VersionInForce[]; newest: Contract; replaced: Contract };

export const feesOwed = (
  proposal: Proposal,
  history: VersionInForce[],
  newest: Contract,
): Pick<Amendment, 'earned' | 'byYearEnd'> => {
  const { contract, effectiveFrom, now } = proposal;
  const [today, firstDay] = [dateAt(newest.timeZone, now), dateAt(newest.timeZone, effectiveFrom)];
  // An early end is compared with the whole year that it cuts short.
  const term = { ...contract, to: later(withFinalTerm(proposal).to, newest.to) };
  const from =
    contract.from === newest.from
      ? periodOn(term, 'year', earlier(firstDay, withFinalTerm(proposal).to)).from
      : earlier(contract.from, newest.from);
  const feeBy = (date: string): Amendment['earned'] => ({
    from,
    date,
    old: feeFor(history, { from, to: date }),
    next: feeFor(withVersion(history, proposal), { from, to: date }),
  });
  return { earned: feeBy(today), byYearEnd: feeBy(periodOn(term, 'year', later(today, firstDay)).to) };
};

/** What an amendment changes, and what that costs. */
export const amendmentFacts = async (
  store: Store,
  scope: Scope,
  proposal: Proposal,
  { history, newest, replaced }: Before,
): Promise<Omit<Amendment, 'clauses' | 'breaches' | 'credits'>> => {
  const { contract, effectiveFrom, reason = '', now } = proposal;
  const [today, draft] = [dateAt(newest.timeZone, now), withFinalTerm(proposal)];
  const amended = withVersion(history, proposal);
  const before = (await store.contracts.draft(scope, contract.id, replaced.version)) ?? replaced;
  const changes = changesOf(newest, before, draft);
  const edgeOf = changes.some(({ path }) => path !== '/to' && termPaths.includes(path)) ? startOf : endOf;
  return {
    contract,
    replaced,
    changes,
    effectiveFrom,
    from: movesPastDays(newest, draft, today)
      ? Math.min(effectiveFrom, edgeOf(newest), edgeOf(contract))
      : effectiveFrom,
    successor: amended.find(
      (one) => one.since > effectiveFrom && changesOf(one.contract, one.contract, contract).length > 0,
    ),
    now,
    ...feesOwed(proposal, history, newest),
    reason,
    nameOf: await namesOf(store, scope),
    calendars: await store.calendars.list(scope),
  };
};

const signedRenewal = async (
  store: Store,
  scope: Scope,
  { draft, effectiveFrom }: Proposal,
): Promise<RenewalCheck | undefined> =>
  (await Promise.all(hooks.map((one) => one.againstRenewal?.(store, scope, draft, effectiveFrom)))).find(
    Boolean,
  );

const isUnused = async (store: Store, scope: Scope, contract: Contract): Promise<boolean> =>
  !(await store.concessions.hasPast(scope, contract)) &&
  !(await store.openings.get(scope, contract.id))?.paid &&
  (await store.payments.list(scope, { contract: contract.id })).items.length === 0;

/**
 * The clauses that the owner is asked to acknowledge, of an amendment that needs no signature. Back-dating a contract that has no
 * past, and no payment, only corrects how it was entered.
 */
export const clausesToAcknowledge = async (
  store: Store,
  scope: Scope,
  proposal: Proposal,
  newest: Contract,
): Promise<Amendment['clauses']> => {
  const { effectiveFrom, now } = proposal;
  const isBackdated = dateAt(newest.timeZone, effectiveFrom) < dateAt(newest.timeZone, now);
  if (isBackdated && (await isUnused(store, scope, newest))) return [];
  if ((await signedRenewal(store, scope, proposal))?.isAsSigned) return [];
  const replaced = (await store.contracts.versionAt(scope, newest.id, effectiveFrom)) ?? newest;
  return worseClauses(
    newest,
    (await store.contracts.draft(scope, newest.id, replaced.version)) ?? replaced,
    withFinalTerm(proposal),
  );
};

/** Undefined if the amendment needs no signature. @throws DomainError for a new contract that differs from its signed renewal. */
export const amendmentConcession = async (
  store: Store,
  scope: Scope,
  proposal: Proposal,
): Promise<ConcessionDraft | undefined> => {
  const { contract, draft, effectiveFrom, reason = '', now } = proposal;
  const { id, customer } = contract;
  const history = await historyOf(store.contracts, scope, id);
  const newest = await store.contracts.get(scope, id);
  const replaced = inForceAt(history, effectiveFrom);
  const renewal = await signedRenewal(store, scope, proposal);
  if (!newest || !replaced) {
    if (renewal && (renewal.worse.length > 0 || renewal.hasOtherTerm))
      throw invalidField('', 'notAsSigned', msg('annualReview.otherTerms', { no: renewal.no }));
    return undefined;
  }
  // The first version of a signed year needs no second signature, even if it is applied late.
  if (renewal?.isAsSigned && history.every(({ since }) => since < effectiveFrom)) return undefined;
  const before = (await store.contracts.draft(scope, id, replaced.version)) ?? replaced;
  const today = dateAt(newest.timeZone, now);
  const isBackdated = effectiveFrom < now;
  const weakened = weakenedClauses(before, draft);
  const breaksRenewal = weakened.some((clause) => renewal?.worse.includes(clause));
  const clauses: (Clause | 'term')[] = isBackdated || breaksRenewal ? weakened : [];
  const movesTerm = movesPastDays(newest, withFinalTerm(proposal), today);
  if (movesTerm) clauses.unshift('term');
  if (clauses.length === 0 || !(breaksRenewal || (await store.concessions.hasPast(scope, replaced))))
    return undefined;

  const breaches = isBackdated ? await withdrawnBreaches(store, scope, proposal) : [];
  // "From today" is an ordinary amendment, unless it could excuse a breach or an outage of earlier today.
  const isFromToday = !breaksRenewal && dateAt(newest.timeZone, effectiveFrom) === today;
  const excusesOutages = clauses.includes('availability') || clauses.includes('sites');
  if (isFromToday && !movesTerm && breaches.length === 0 && !excusesOutages) return undefined;

  const credits = await creditsOf(store, scope, id, breaches);
  const facts = await amendmentFacts(store, scope, proposal, { history, newest, replaced });
  const { earned, from } = facts;
  const currency = currencyOf(contract);
  const amount = credits + earned.next - earned.old;
  return {
    kind: 'amendment',
    change: {
      contract,
      draft,
      reason,
      ...(effectiveFrom !== now && { effectiveFrom }),
      ...(proposal.later.length > 0 && { later: proposal.later }),
      withdraws: [...new Set(breaches.map(({ ticket }) => ticket))],
    },
    customer,
    contract: id,
    about: id,
    ...(amount > 0 && currency === currencyOf(replaced) && { cost: { amount, currency } }),
    affects: { from, to: Math.max(from, now) },
    reason,
    ...amendmentTexts({ ...facts, clauses, breaches, credits }),
  };
};
