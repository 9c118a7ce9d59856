import type { StandardRecord, StandardType } from '@perennial/domain/record/define';
import { applyUpdate } from '@perennial/domain/record/lifecycle';
import type { RecordUpdate } from '@perennial/domain/record/schema';
import { isSigned } from '@perennial/domain/record/signature';
import type { Scope } from '@perennial/domain/scope/rules';
import { findRecord } from '@perennial/feature-kit/record/read-routes';
import { followSignature } from '@perennial/feature-kit/record/signature';
import type { RecordRepository } from '@perennial/store/record/repository';
import type { UseCaseDeps } from '../../deps.ts';
import { authorOf } from '../../people/actions/name-of.ts';

type Target = { type: StandardType; records: RecordRepository<StandardRecord>; no: string };

/** A change to the state in which the record waits for its signature makes the caller that approval's author. */
export const updateRecord = async (
  deps: Pick<UseCaseDeps, 'store' | 'now' | 'wake'>,
  scope: Scope,
  { type, records, no }: Target,
  change: RecordUpdate,
): Promise<StandardRecord> => {
  const submits = isSigned(type) && change.state === type.signature.waitsIn;
  const by = submits ? await authorOf(deps.store, scope) : undefined;
  await records.update(scope, no, (old) => {
    const edit = applyUpdate(type, old, change, deps.now());
    return edit && by ? { ...edit, record: { ...edit.record, submission: { by, rev: old.rev + 1 } } } : edit;
  });
  // Its job would do this too, but the response should name the approval.
  if (submits) await followSignature(deps, type, records, { tenant: scope.tenant, no });
  return findRecord(records, scope, no);
};
