/** The email about an event of an approval. */

import { reviewOf } from '@perennial/domain/approval/quorum/rules';
import type { ApprovalEvent, ApprovalEventKind, ApprovalRecord } from '@perennial/domain/approval/rules';
import { label } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { formatInstant } from './format.ts';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';

/** Times are printed with their offset, so they are unambiguous in other zones too. */
const timeZone = 'Asia/Shanghai';

const notified = [
  'requested',
  'reminded',
  'record-changed',
  'delegated',
  'approved',
  'rejected',
  'expired',
  'revoked',
  'escalated',
  'glass-broken',
  'review-due',
  'review-overdue',
] as const satisfies ApprovalEventKind[];

const nameOf = (record: ApprovalRecord, id: string): string =>
  record.signatures.find((s) => s.by.id === id)?.by.name ??
  record.delegations.find((d) => d.from.id === id)?.from.name ??
  (record.author.id === id ? record.author.name : id);

/** `Lead × 2, QA` */
export const missingSigners = (missing: ApprovalRecord['missing'], locale: Locale): string =>
  missing
    .map(({ role, count }) => `${label(locale, 'role', role)}${count > 1 ? ` × ${count}` : ''}`)
    .join(mailMessages(locale)('format.listComma'));

const reviews: readonly ApprovalEventKind[] = ['glass-broken', 'review-due', 'review-overdue'];

export const approvalText = (event: ApprovalEvent, record: ApprovalRecord, locale: Locale): NoticeText => {
  const t = mailMessages(locale);
  const review = reviewOf(record);
  const facts = {
    statement: record.statement[locale],
    actor: nameOf(record, event.actor.id),
    missing: missingSigners(record.missing, locale),
    due: review ? formatInstant(review.reviewDueAt, timeZone) : '',
  };
  const kind = notified.find((one) => one === event.kind);
  const body = lines(
    kind && t(`approval.${kind}`, facts),
    event.reason && t('detail.reason', { value: event.reason }),
  );
  const command = `perennial approve ${record.no}${reviews.includes(event.kind) ? ' --review' : ''}`;
  return {
    subject: `[${record.no}] ${record.title.replace(/\s+/g, ' ')}`,
    text: `${body.trimEnd()}\n\n${t('approval.footer', { command })}\n`,
  };
};
