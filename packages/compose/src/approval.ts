/** The notification about an event of an approval. */

import { awaitsReview, isConfirmable, reviewOf } from '@perennial/domain/platform/approval/quorum/rules';
import type {
  ApprovalEvent,
  ApprovalEventKind,
  ApprovalRecord,
} from '@perennial/domain/platform/approval/rules';
import { formatInstant, timeText } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { label } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import { storedIn } from '@perennial/messages/stored/read';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';
import { briefMessage, summaryText, titleIn } from './summary/read.ts';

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

const headline = (event: ApprovalEvent, record: ApprovalRecord, locale: Locale): string | undefined => {
  const t = mailMessages(locale);
  if (event.kind === 'rejected' && event.actor.kind === 'system') return t('approval.unsigned');
  if (isConfirmable(record) && event.kind === 'approved') return t('approval.confirmed');

  const [kind, review] = [notified.find((one) => one === event.kind), reviewOf(record)];
  const due = review ? formatInstant(review.reviewDueAt, defaultTimeZone) : '';
  // A ticket or a run withdraws its approval in the name of the person who ended it, with a sentence of ours.
  const reason = event.reason && kind === 'expired' ? storedIn(locale, event.reason) : event.reason;
  return lines(
    kind && t(`approval.${kind}`, { actor: nameOf(record, event.actor.id), due }),
    reason && event.actor.kind !== 'system' && t('detail.reason', { value: reason }),
    record.state === 'pending' && t('approval.awaiting', { missing: missingSigners(record.missing, locale) }),
  );
};

/** `isSigner`: it is the reader's turn. `isGroup`: a chat whose members may not all read the approval. */
type Reader = {
  locale: Locale;
  url: string;
  isSigner: boolean;
  isGroup: boolean;
  /** Set if the reader is the customer's owner. */
  ownerName?: string | undefined;
  /** For a signer, before the link. It is not signed. */
  note?: string | undefined;
};

const paragraphs = (...all: (string | false | undefined)[]): string => all.filter(Boolean).join('\n\n');

const confirmationRequest = (
  { kind }: ApprovalEvent,
  record: ApprovalRecord,
  { locale, url, ownerName: name = '', note }: Reader,
): NoticeText => {
  const t = mailMessages(locale);
  const lead = t(kind === 'reminded' ? 'approval.confirmReminder' : 'approval.confirmLead', { name });
  return {
    subject: t('approval.subject', { state: t('approval.pleaseConfirm'), title: titleIn(record, locale) }),
    text: `${paragraphs(lead, summaryText(record, locale), note)}\n\n${t('approval.confirmAt')}\n${url}\n`,
  };
};

export const approvalText = (event: ApprovalEvent, record: ApprovalRecord, reader: Reader): NoticeText => {
  const { locale, url, isSigner, isGroup, ownerName } = reader;
  const t = mailMessages(locale);
  if (isGroup) return { subject: t('approval.inGroup'), text: `${t('approval.readAt')}\n${url}\n` };
  if (isSigner && ownerName && isConfirmable(record)) return confirmationRequest(event, record, reader);
  // Only a withdrawal has a reason.
  const isWithdrawn = event.kind === 'expired' && event.reason !== undefined;
  const outcome = isWithdrawn ? t('approval.withdrawn') : label(locale, 'approvalState', record.state);
  const state = isSigner
    ? t(awaitsReview(record) ? 'approval.pleaseReview' : 'approval.pleaseSign')
    : outcome;
  const title = titleIn(record, locale);
  // A request that is withdrawn or has expired is only named, so that it is not read once more as a request.
  const hasEnded = event.kind === 'expired';
  const body = [
    hasEnded && isConfirmable(record)
      ? t('approval.confirmEnded', { time: timeText(record.openedAt, defaultTimeZone, locale) })
      : headline(event, record, locale),
    hasEnded ? title : (briefMessage(record, locale) ?? summaryText(record, locale)),
  ];
  // The link is last, where chat channels keep it when they cut the text.
  const link = `${t(isSigner ? 'approval.signAt' : 'approval.readAt')}\n${url}`;
  return {
    subject: t('approval.subject', { state, title }),
    text: `${paragraphs(...body, isSigner && reader.note, link)}\n`,
  };
};
