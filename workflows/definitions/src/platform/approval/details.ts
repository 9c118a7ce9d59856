/** An approval's current details in Temporal UI: who has signed and who is missing. */
import { counted, isClosed, reviewOf } from '@perennial/domain/platform/approval/quorum/rules';
import type { ApprovalRecord, Signed } from '@perennial/domain/platform/approval/rules';
import type { Display } from '@perennial/domain/platform/flow/display/rules';
import { workflowDisplay } from '../flow/describe.ts';
import { type DetailsWriter, detailsWriter, type Row } from '../flow/details.ts';
import { nextDeadline } from './deadlines.ts';

const signatureRow = ({ t, time, name, list }: DetailsWriter, signed: Signed): Row => {
  const { role, by, onBehalfOf, verdict, purpose, at, void: voided } = signed;
  const value = list([
    verdict === 'approve'
      ? t(`${by.id} 同意`, `approved by ${by.id}`)
      : t(`${by.id} 驳回`, `rejected by ${by.id}`),
    onBehalfOf && t(`代 ${onBehalfOf.id} 签署`, `on behalf of ${onBehalfOf.id}`),
    purpose === 'break-glass' && t('紧急批准', 'emergency approval'),
    purpose === 'review' && t('事后复核', 'review'),
    time(at),
    voided?.why === 'revoked' && t('已撤销', 'revoked'),
    voided?.why === 'record-changed' && t('内容变更，签名作废', 'void because the record changed'),
  ]);
  return [name('role', role), value, voided !== undefined];
};

const missing = ({ t, name, list }: DetailsWriter, record: ApprovalRecord): string => {
  const { policy } = record;
  const signed = counted(record).length;
  const needed = policy.need ?? policy.seats.reduce((sum, { count }) => sum + count, 0);
  return list([
    ...record.missing.map(
      ({ count, role, required }) =>
        `${name('role', role)} × ${count}${required ? t('（必签）', ' (required)') : ''}`,
    ),
    t(`已签 ${signed}/${needed}`, `${signed} of ${needed} signed`),
  ]);
};

export const currentDetails = (record: ApprovalRecord, display: Display = workflowDisplay()): string => {
  const w = detailsWriter(display);
  const { t, time } = w;
  const { no, customer, title, state, record: subject, policy, author, signatures, delegations } = record;
  const emergency = reviewOf(record);
  return w.render(
    [no, policy.id, customer, title],
    [
      [t('状态', 'State'), w.name('approvalState', state)],
      [
        t('审批对象', 'Record'),
        `${subject.type} ${subject.id} v${subject.version} ${subject.hash.slice(0, 12)}`,
      ],
      [t('审批策略', 'Policy'), `${policy.id} v${policy.version}`],
      [t('申请人', 'Requested by'), author.id],
      ...signatures.map((signed) => signatureRow(w, signed)),
      [t('待签署', 'Awaiting'), state === 'pending' && missing(w, record)],
      ...delegations.map(
        ({ role, from, to, until }): Row => [
          t('委托', 'Delegated'),
          w.list([w.name('role', role), `${from.id} → ${to.id}`, `${t('有效期至', 'until')} ${time(until)}`]),
        ],
      ),
      [
        t('事后复核', 'Emergency review'),
        emergency &&
          (emergency.review
            ? t(`${emergency.review.by.id} 已复核`, `reviewed by ${emergency.review.by.id}`)
            : `${t('截止', 'due')} ${time(emergency.reviewDueAt)}`),
      ],
      w.next(isClosed(record) ? undefined : nextDeadline(record)),
    ],
    record.updatedAt,
  );
};
