/** Emails that tell a customer's people which system to work in during a cutover or a rollback. They contain no link. */

import type { MigrationEvent, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { formatDeadline } from '@perennial/messages/format/time';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';

export type CutoverNews =
  'cutover-called' | 'cut-over' | 'backed-out' | 'rollback-called' | 'rollback-called-off' | 'rolled-back';

type Reader = { locale: Locale; timeZone: string; site: string };

/** Undefined if the event does not change where users work. */
export const cutoverNewsOf = ({ kind, data }: MigrationEvent): CutoverNews | undefined => {
  switch (kind) {
    case 'cutover-called':
    case 'cut-over':
    case 'backed-out':
    case 'rolled-back':
      return kind;
    case 'rollback-called-off':
      return data.isUnannounced ? undefined : kind;
    case 'rollback-begun':
      return 'rollback-called';
    // Users go on until the rollback's losses are accepted or, for a late one, until it is approved.
    case 'rollback-called':
      return data.late || data.checksFirst ? undefined : kind;
    case 'approval-decided':
      return data.gate === 'rollback-late' && data.outcome === 'approved' ? 'rollback-called' : undefined;
    default:
      return undefined;
  }
};

/** Whether the old system may lack something that users entered in the new one. */
const mayLackEntries = (news: CutoverNews, { cutover, rollback, reverse }: MigrationRecord): boolean => {
  if (news === 'backed-out') return cutover?.flippedAt !== undefined;
  return (
    news === 'rolled-back' && (rollback?.late === true || (reverse?.held ?? 0) + (reverse?.listed ?? 0) > 0)
  );
};

export const cutoverMailText = (
  news: CutoverNews,
  record: MigrationRecord,
  { locale, timeZone, site }: Reader,
): NoticeText => {
  const t = mailMessages(locale);
  const freezeAt = record.cutover ? formatDeadline(record.cutover.freezeAt, timeZone, locale) : '';
  const facts = { site, freezeAt };
  const text = lines(t(`cutover.${news}`, facts), mayLackEntries(news, record) && t('cutover.checkEntries'));
  return { subject: t(`cutover.${news}.subject`, facts), text: `${text}\n` };
};
