/** Applies a contract: a new version and the run that brings its open tickets under it, or only what that would do. */

import { diffContracts } from '@perennial/domain/contracts/contract/diff';
import { isSameTerm } from '@perennial/domain/contracts/contract/merge';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { writableFile } from '@perennial/domain/contracts/contract/writable';
import { DomainError } from '@perennial/domain/errors';
import type { Change as Difference } from '@perennial/domain/platform/audit/rules';
import { noReason } from '@perennial/domain/platform/reason/optional';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import type { ConcessionDraft } from '@perennial/store/contracts/concession/port';
import { startOf } from '@perennial/store/contracts/contract/effective';
import {
  draftOf,
  historyOf,
  inForceAt,
  type VersionInForce,
} from '@perennial/store/contracts/contract/history';
import type { ContractVersion, Proposed } from '@perennial/store/contracts/contract/port';
import { isHeldRow } from '@perennial/store/customers/register/held';
import type { NewRun, RunTarget } from '@perennial/store/platform/run/port';
import type { IntakeDeps } from '../../../api-deps.ts';
import { hooks } from '../../../registry/hooks.ts';
import type { Store } from '../../../store.ts';
import { amendmentConcession, clausesToAcknowledge, feesOwed } from '../../concession/actions/amendment.ts';
import type { Amendment } from '../../concession/actions/amendment-texts.ts';
import { requestConcession } from '../../concession/actions/request.ts';
import { newRun, untilWritten } from '../../sla/actions/new-run.ts';
import { calendarVersions, pinnedContract } from '../../sla/actions/pinning.ts';
import { targetsOf } from '../../sla/actions/targets.ts';
import type { CheckedContract } from './check-contract.ts';
import { applyEdit } from './edit.ts';
import { effectiveFromOf } from './effective.ts';

export type ContractPlan = {
  contract: Contract;
  draft: CheckedContract['draft'];
  effectiveFrom: number;
  /** The amendments that follow it, with its changes. */
  later: Proposed[];
  /** Set if the version is not the file as it was written. */
  fileHash?: string | undefined;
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
  /** The version that the file was copied from. */
  editedFrom?: number | undefined;
  /** The caller writes each version itself, so the file is taken whole and no later version changes. */
  asWritten?: true;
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

/** An edit may change nothing on its own date, and still correct a later amendment of the same day. */
const hasChanged = (later: readonly Proposed[], history: readonly VersionInForce[]): boolean =>
  later.some(({ contract, carries }) => {
    const old = history.find((one) => one.contract.version === carries)?.contract;
    return !old || diffContracts(old, contract).length > 0;
  });

/** The file's edits on the terms of their date, and the later amendments with those edits. */
const edited = async (
  store: Store,
  scope: Scope,
  history: readonly VersionInForce[],
  checked: CheckedContract,
  {
    effectiveFrom,
    editedFrom,
    next,
  }: { effectiveFrom: number; editedFrom: number | undefined; next: number },
): Promise<CheckedContract & { later: Proposed[] }> => {
  const timeline = await Promise.all(
    history.map(async ({ since, contract }) => ({
      since,
      version: contract.version,
      draft: await draftOf(store.contracts, scope, contract),
    })),
  );
  const replaced = timeline.find(({ version }) => version === inForceAt(history, effectiveFrom)?.version);
  if (!replaced || (timeline.length === 1 && effectiveFrom >= replaced.since))
    return { ...checked, later: [] };
  const { draft, later } = applyEdit(timeline, replaced, { file: checked.draft, effectiveFrom, editedFrom });
  const versionOf = await calendarVersions(store, scope);
  return {
    ...pinnedContract(writableFile(draft), versionOf),
    later: later.map((one, i) => {
      const pinned = pinnedContract(writableFile(one.draft), versionOf);
      const contract = { ...pinned.contract, version: next + 1 + i };
      return { contract, draft: pinned.draft, effectiveFrom: one.since, carries: one.version };
    }),
  };
};

/** What applying the file would do; nothing is stored. */
export const planContract = async (
  store: Store,
  scope: Scope,
  checked: CheckedContract,
  { effectiveFrom: asked, basedOn, editedFrom, asWritten, agreed, reason, now }: How,
): Promise<ContractPlan> => {
  const { id } = checked.contract;
  const [old, history, versions] = await Promise.all([
    store.contracts.get(scope, id),
    historyOf(store.contracts, scope, id),
    store.contracts.versions(scope, id),
  ]);
  const isFirst = old === undefined;
  // As when the real contract replaces the standard one: no other version covers the added days.
  const startsEarlier = old?.version === 1 && checked.contract.from < old.from;
  const isCorrection = old !== undefined && history.length === 1 && (await isBeingEntered(store, scope, old));
  const effectiveFrom = effectiveFromOf(checked.contract, asked, {
    isFirst: isFirst || startsEarlier || isCorrection,
    now,
  });
  const replaced = inForceAt(history, effectiveFrom);
  const next = (old?.version ?? 0) + 1;
  const {
    draft,
    contract: given,
    later,
  } = asWritten
    ? { ...checked, later: [] }
    : await edited(store, scope, history, checked, { effectiveFrom, editedFrom, next });

  const fileHash = bodyHash(checked.draft);
  const last = versions.findLast(({ carries }) => carries === undefined);
  const isRepeat =
    last?.fileHash === fileHash && (asked === undefined || last.effectiveFrom === effectiveFrom);
  for (const { contract: known, since } of history) {
    const stored = await draftOf(store.contracts, scope, known);
    const saysSo = (file: CheckedContract): boolean =>
      isSameTerm([known, stored], [{ ...file.contract, version: known.version }, file.draft]);
    // Without a date, the file of an amendment that lies ahead does not bring it forward.
    const isAhead = asked === undefined && editedFrom === undefined && since > effectiveFrom;
    const isKnown =
      (known === replaced && saysSo({ draft, contract: given }) && !hasChanged(later, history)) ||
      (isAhead && saysSo(checked)) ||
      (isRepeat && editedFrom === undefined && known.version === last.version);
    if (isKnown)
      return {
        contract: known,
        draft: stored,
        effectiveFrom: since,
        later: [],
        isNew: false,
        isFirst,
        diff: [],
        items: [],
      };
  }

  if (basedOn !== undefined && basedOn !== (old?.version ?? 0))
    throw new DomainError(
      'register.conflict',
      basedOn === 0 ? msg('reason.contractExists', { id }) : msg('contract.changedMeanwhile', { id }),
    );
  const contract: Contract = { ...given, version: next };
  const proposal = { contract, draft, effectiveFrom, later, reason, now };
  const items = await targetsOf(store, scope.tenant, {
    contracts: [contract],
    proposed: [proposal, ...later],
    now,
  });
  const diff = replaced ? diffContracts(replaced, contract) : [];
  const concession = await amendmentConcession(store, scope, proposal);
  const mayRecordAgreed =
    concession !== undefined &&
    (await isVendorsToRecord(store, scope, old, later.at(-1)?.contract ?? contract, diff));
  return {
    contract,
    draft,
    effectiveFrom,
    later,
    fileHash: isSameTerm(draft, checked.draft) ? undefined : fileHash,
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
  { contract: { id, version }, draft, effectiveFrom, worse }: ContractPlan,
): Promise<'request' | 'notice' | undefined> => {
  if (!worse) return undefined;
  const next = { id, version, effectiveFrom, worse, unsaved: draft };
  const corrected = await Promise.all(hooks.map((one) => one.correctedClauses?.(store, scope, next)));
  return (corrected.find(Boolean) ?? worse).length > 0 ? 'request' : 'notice';
};

/** The recalculation of a contract's open tickets. Nothing can be open under a contract that was not there. */
export const runOf = ({
  contract,
  effectiveFrom,
  later,
  isFirst,
  items,
}: ContractPlan): NewRun | undefined =>
  isFirst
    ? undefined
    : newRun({
        reason: 'contract-changed',
        source: `contract/${contract.id}`,
        contracts: [contract, ...later.map((one) => one.contract)],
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
    const { contract, draft, effectiveFrom, later, worse, fileHash, isNew, items } = plan;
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
      contracts: [{ contract, draft, effectiveFrom, worse, fileHash }, ...later],
      ...(run ? { run } : {}),
      reason: how.reason,
    });
    if (!written) return 'outpaced';
    return { ...plan, ...(run ? { run: { id: run.id, total: items.length } } : {}) };
  });
