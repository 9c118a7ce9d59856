import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { isCommercial } from '@perennial/domain/platform/approval/quorum/rules';
import { endOf } from '../../contracts/contract/effective.ts';
import type { StoreContext } from '../../core/context.ts';
import { readSettings } from '../vendor/read-settings.ts';
import type { ApprovalDraft } from './port.ts';

const remindEveryMs = 4 * dayMs;

/** By the customer's running contracts, or by all of them if none runs. */
const demandsSignatures = async (
  { rows, now }: StoreContext,
  { tenant, customer, subject }: ApprovalDraft,
): Promise<boolean> => {
  const found = await rows.contracts.find({ tenant, customer }).sort({ version: 1 }).toArray();
  const versions = found.map(({ contract }) => contract);
  const newest = [...new Map(versions.map((one) => [one.id, one])).values()];
  const running = newest.filter((one) => now() < endOf(one));
  // The amendment that removes the clause must be signed too.
  const amended = subject.type === 'amendment' ? versions.filter(({ id }) => id === subject.id) : [];
  return [...(running.length > 0 ? running : newest), ...amended].some(
    ({ signaturesOnly }) => signaturesOnly,
  );
};

/** Marks a new approval that the owner may confirm with a mailed code. */
export const withConfirmation = async <Draft extends ApprovalDraft>(
  store: StoreContext,
  draft: Draft,
): Promise<Draft> => {
  // An API caller's statement can be about anything, whatever its subject.
  if (draft.summary === 'statement' || !isCommercial(draft)) return draft;
  const { confirmByMail } = await readSettings(store.rows, draft.tenant);
  if (!confirmByMail || (await demandsSignatures(store, draft))) return draft;
  return { ...draft, policy: { ...draft.policy, confirmable: true, remindEveryMs } };
};
