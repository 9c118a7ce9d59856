import { counted } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { approvalFor } from '@perennial/store/platform/approval/find';
import type { Store } from '../../../store.ts';
import type { LoadedStatement } from '../model.ts';
import type { SubmittedStatement } from '../records.ts';
import { confirmationOf } from './confirmation.ts';

export type Submitted = LoadedStatement & { record: SubmittedStatement };

const unsignedState = (approval: ApprovalRecord | undefined): LoadedStatement['state'] => {
  if (approval?.state === 'pending') return 'pending';
  // This approval has no window, so it expires only by being withdrawn.
  return approval?.state === 'expired' ? 'withdrawn' : 'returned';
};

export const loadSubmitted = async (store: Store, record: SubmittedStatement): Promise<Submitted> => {
  const { no, text, hash } = record;
  const approval = await approvalFor(store, confirmationOf(record));
  const [signature] =
    approval && (approval.state === 'approved' || approval.state === 'executing') ? counted(approval) : [];
  return {
    statement: JSON.parse(text),
    no,
    text,
    hash,
    record,
    approval: approval?.no,
    objection: approval?.signatures.findLast((one) => one.verdict === 'reject' && !one.void)?.reason,
    state: signature ? 'confirmed' : unsignedState(approval),
    signer: signature && {
      name: signature.by.name,
      at: signature.at,
      authentication: signature.authentication,
    },
  };
};

/** Oldest first. */
export const submittedOf = async (store: Store, scope: Scope, contract: string): Promise<Submitted[]> =>
  Promise.all(
    (await store.statements.list(scope, { contract })).items.map((one) => loadSubmitted(store, one)),
  );

/** Releases without a ledger let the owner confirm two balances for one day. The later one holds. */
export const confirmedIn = (submitted: readonly Submitted[], currency: string): SubmittedStatement[] =>
  submitted
    .filter(({ state, statement }) => state === 'confirmed' && statement.currency === currency)
    .filter(({ statement }) => !statement.isAdvance)
    .map(({ record }) => record)
    .filter((one, i, all) => !all.slice(i + 1).some(({ to, ledger }) => ledger && to === one.to));
