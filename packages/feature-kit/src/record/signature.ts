/** Requests the signature of a standard record, and applies the decision. */
import { policies } from '@perennial/domain/approval/policies';
import { textHash } from '@perennial/domain/hash/text';
import { fieldValue, labelOf, type StandardRecord, textOf } from '@perennial/domain/record/define';
import { type SignedType, subjectOf } from '@perennial/domain/record/signature';
import { vendorOf } from '@perennial/domain/scope/rules';
import { canonicalText } from '@perennial/domain/signature/canonicalize';
import { oneLine } from '@perennial/domain/text/rules';
import type { PlatformStore } from '@perennial/store/ports';
import type { RecordRepository } from '@perennial/store/record/repository';
import { followGate } from '../gate/follow.ts';

type Deps = { store: Pick<PlatformStore, 'approvals'>; now: () => number; wake: () => void };

/** Absent fields are left out, so a new optional field changes no existing hash. */
export const signedHash = ({ fields }: SignedType, record: StandardRecord): string => {
  const values = Object.fromEntries(Object.keys(fields).map((name) => [name, fieldValue(record, name)]));
  return textHash(canonicalText({ no: record.no, customer: record.customer, values }));
};

/** Takes the next step of a record that waits for its signature. Safe to repeat. */
export const followSignature = async (
  deps: Deps,
  type: SignedType,
  records: RecordRepository<StandardRecord>,
  { tenant, no }: Pick<StandardRecord, 'tenant' | 'no'>,
): Promise<void> => {
  const { policy, waitsIn, approved, rejected } = type.signature;
  const scope = vendorOf({ tenant, requestId: no });
  const record = await records.get(scope, no);
  if (record?.state !== waitsIn || !record.submission || !record.customer) return;
  const { customer, submission } = record;
  const hash = signedHash(type, record);
  const isWaiting = (current: StandardRecord): boolean =>
    current.state === waitsIn && current.submission?.rev === submission.rev;
  await followGate(deps, scope, {
    approvalNo: submission.approval,
    key: () => `${no}/${submission.rev}`,
    draft: () => ({
      tenant,
      customer,
      subject: { type: subjectOf(type), id: no },
      gate: 'sign',
      title: oneLine(`${no} · ${textOf(type, record, type.title, 'zh-CN')}`, 200),
      statement: { 'zh-CN': labelOf(type, 'zh-CN', 'statement'), 'en': labelOf(type, 'en', 'statement') },
      record: { type: type.name, id: no, version: submission.rev, hash },
      policy: policies[policy],
      author: submission.by,
      openedAt: deps.now(),
    }),
    onRequested: ({ no: approval }) =>
      records.update(scope, no, (old) =>
        isWaiting(old) && !old.submission?.approval
          ? { record: { ...old, submission: { ...submission, approval } }, action: 'signature-requested' }
          : undefined,
      ),
    onDecided: ({ approval, isApproved, signature }) =>
      records.update(scope, no, (old) => {
        if (!isWaiting(old)) return undefined;
        // A handover or an erasure can change a locked record. The signature then does not cover it.
        const isSigned = isApproved && signedHash(type, old) === approval.record.hash;
        const state = isSigned ? approved : rejected;
        const next = { ...old, state, outcome: signature?.reason };
        return {
          record: type.isOpen(next) ? next : { ...next, closedAt: signature?.at ?? deps.now() },
          action: isSigned ? 'signed' : 'rejected',
          reason: signature?.reason,
          changes: [{ path: '/state', old: waitsIn, new: state }],
        };
      }),
  });
};
