/** Applies a contract: a new version and the run that brings its open tickets under it, or only what that would do. */

import type { Change as Difference } from '@perennial/domain/audit/rules';
import { diffContracts } from '@perennial/domain/contract/diff';
import type { Contract } from '@perennial/domain/contract/rules';
import { DomainError } from '@perennial/domain/errors';
import { noReason } from '@perennial/domain/reason/optional';
import { requireReason } from '@perennial/domain/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import type { ConcessionDraft } from '@perennial/store/concession/port';
import { startOf } from '@perennial/store/contract/effective';
import { draftOf, historyOf, inForceAt } from '@perennial/store/contract/history';
import type { ContractVersion } from '@perennial/store/contract/port';
import { isHeldRow } from '@perennial/store/register/held';
import type { NewRun, RunTarget } from '@perennial/store/run/port';
import type { IntakeDeps } from '../../api-deps.ts';
import { amendmentConcession, clausesToAcknowledge, feesOwed } from '../../concession/actions/amendment.ts';
import type { Amendment } from '../../concession/actions/amendment-texts.ts';
import { requestConcession } from '../../concession/actions/request.ts';
import { hooks } from '../../registry/hooks.ts';
import { newRun, untilWritten } from '../../sla/actions/new-run.ts';
import { targetsOf } from '../../sla/actions/targets.ts';
import type { Store } from '../../store.ts';
import type { CheckedContract } from './check-contract.ts';
import { effectiveFromOf } from './effective.ts';

export type ContractPlan = {
  contract: Contract;
  effectiveFrom: number;
  /** False when the contract says the same already, from that day. */
  isNew: boolean;
  isFirst: boolean;
  /** The contract is still being entered, so a change applies from its first day by default. */
  isCorrection?: boolean;
  diff: Difference[];
  items: RunTarget[];
  /** Set if the customer's owner must sign it first. */
  concession?: ConcessionDraft | undefined;
  worse?: ContractVersion['worse'];
  /** The vendor may record the concession as already agreed. */
  mayRecordAgreed?: boolean;
  feeByYearEnd?: Amendment['byYearEnd'];
};

export type How = {
  effectiveFrom: string | undefined;
  basedOn?: number;
  /** A back-dated change of the payment terms applies at once, and shows as unconfirmed. */
  agreed?: boolean | undefined;
  reason: string | undefined;
  now: number;
};

/** Its customer was imported and has not been released, and nothing has happened under it. */
const isBeingEntered = async (store: Store, scope: Scope, contract: Contract): Promise<boolean> =>
  isHeldRow(await store.registers.get(scope, 'customers', contract.customer)) &&
  !(await store.concessions.hasPast(scope, contract));

export const paymentPath = /^\/(annualFee|instalments|paymentSchedule|tax|paymentDays)\b/;

/** Only prices: a change that could excuse a breach always waits for the owner. */
const isVendorsToRecord = async (
  store: Store,
  { tenant }: Scope,
  newest: Contract | undefined,
  next: Contract,
  diff: Difference[],
): Promise<boolean> =>
  newest?.from === next.from &&
  newest.to === next.to &&
  !newest.signaturesOnly &&
  diff.every(({ path }) => paymentPath.test(path)) &&
  (await store.identity.vendors.settings(tenant)).confirmByMail;

/** What applying the file would do; nothing is stored. */
export const planContract = async (
  store: Store,
  scope: Scope,
  { draft, contract: given }: CheckedContract,
  { effectiveFrom: asked, basedOn, agreed, reason, now }: How,
): Promise<ContractPlan> => {
  const { id } = given;
  const old = await store.contracts.get(scope, id);
  const history = await historyOf(store.contracts, scope, id);
  const isFirst = old === undefined;
  // As when the real contract replaces the standard one: no other version covers the added days.
  const startsEarlier = old?.version === 1 && given.from < old.from;
  const isCorrection = old !== undefined && history.length === 1 && (await isBeingEntered(store, scope, old));
  const effectiveFrom = effectiveFromOf(given, asked, {
    isFirst: isFirst || startsEarlier || isCorrection,
    now,
  });
  const replaced = inForceAt(history, effectiveFrom);
  // Without a date, the file of an amendment that lies ahead does not bring it forward.
  const candidates = history.filter(
    (one) => one.contract === replaced || (asked === undefined && one.since > effectiveFrom),
  );
  for (const { contract: known, since } of candidates) {
    // Canonical: neither the order of keys nor the way a duration was written makes a difference.
    const stored = bodyHash([known, await draftOf(store.contracts, scope, known)]);
    if (stored === bodyHash([{ ...given, version: known.version }, draft]))
      return { contract: known, effectiveFrom: since, isNew: false, isFirst, diff: [], items: [] };
  }
  if (basedOn !== undefined && basedOn !== (old?.version ?? 0))
    throw new DomainError(
      'register.conflict',
      basedOn === 0 ? msg('reason.contractExists', { id }) : msg('contract.changedMeanwhile', { id }),
    );
  const contract: Contract = { ...given, version: (old?.version ?? 0) + 1 };
  const items = await targetsOf(store, scope.tenant, { contracts: [contract], now });
  const proposal = { contract, draft, effectiveFrom, reason, now };
  const diff = replaced ? diffContracts(replaced, contract) : [];
  const concession = await amendmentConcession(store, scope, proposal);
  const mayRecordAgreed =
    concession !== undefined && (await isVendorsToRecord(store, scope, old, contract, diff));
  return {
    contract,
    effectiveFrom,
    isNew: true,
    isFirst,
    diff,
    isCorrection,
    items,
    concession: agreed && mayRecordAgreed ? undefined : concession,
    mayRecordAgreed,
    feeByYearEnd: old && feesOwed(proposal, history, old).byYearEnd,
    worse:
      isFirst || (isCorrection && effectiveFrom === startOf(given))
        ? undefined
        : await clausesToAcknowledge(store, scope, proposal, old),
  };
};

/** The mail that the owner would get if the plan were applied. */
export const ownerMailOf = async (
  store: Store,
  scope: Scope,
  { contract: { id, version }, effectiveFrom, worse }: ContractPlan,
  { draft }: CheckedContract,
): Promise<'request' | 'notice' | undefined> => {
  if (!worse) return undefined;
  const next = { id, version, effectiveFrom, worse, unsaved: draft };
  const corrected = await Promise.all(hooks.map((one) => one.correctedClauses?.(store, scope, next)));
  return (corrected.find(Boolean) ?? worse).length > 0 ? 'request' : 'notice';
};

/** The recalculation of a contract's open tickets. Nothing can be open under a contract that was not there. */
export const runOf = ({ contract, effectiveFrom, isFirst, items }: ContractPlan): NewRun | undefined =>
  isFirst
    ? undefined
    : newRun({
        reason: 'contract-changed',
        source: `contract/${contract.id}`,
        contracts: [contract],
        timeZone: contract.timeZone,
        effectiveFrom,
        items,
      });

export type AppliedContract = ContractPlan & { run?: { id: string; total: number }; approval?: string };

/** Stores the version with its run, or asks for the owner's signature; the same file again stores nothing. */
export const amendContract = (
  deps: Pick<IntakeDeps, 'store'>,
  scope: Scope,
  checked: CheckedContract,
  how: How,
): Promise<AppliedContract> =>
  untilWritten(async () => {
    const { store } = deps;
    const plan = await planContract(store, scope, checked, how);
    const { contract, effectiveFrom, isNew, items } = plan;
    if (!isNew) return plan;
    if (plan.concession) {
      // The owner decides on a change to the past, and must be told why.
      requireReason(
        how.reason === noReason ? undefined : how.reason,
        msg('reason.contractExists', { id: contract.id }),
      );
      return { ...plan, approval: await requestConcession(deps, scope, plan.concession) };
    }
    const run = runOf(plan);
    const written = await store.runs.amend(scope, {
      contracts: [{ contract, draft: checked.draft, effectiveFrom, worse: plan.worse }],
      ...(run ? { run } : {}),
      reason: how.reason,
    });
    if (!written) return 'outpaced';
    return { ...plan, ...(run ? { run: { id: run.id, total: items.length } } : {}) };
  });
