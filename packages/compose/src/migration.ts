/** The email about an event of a migration. */

import type {
  MigrationEvent,
  MigrationEventKind,
  MigrationRecord,
} from '@perennial/domain/delivery/migration/run/rules';
import { cleanUpText } from '@perennial/messages/delivery/abort';
import { label } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import { fromField } from '@perennial/messages/plain';
import { findingIn } from '@perennial/messages/stored/finding';
import { storedIn } from '@perennial/messages/stored/read';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';
import { runSubject } from './run-subject.ts';

const codes = {
  'blocked': 'run.blocked',
  'phase-warning': 'run.phase-warning',
  'phase-late': 'run.phase-late',
  'phase-escalated': 'run.phase-escalated',
  'table-parked': 'migration.table-parked',
  'slot-growing': 'migration.slot-growing',
  'slot-lost': 'migration.slot-lost',
  'frozen': 'migration.frozen',
  'cut-over': 'migration.cut-over',
  'back-out': 'migration.back-out',
  'reconciled': 'migration.reconciled',
  'closed': 'migration.closed',
  'rolled-back': 'migration.rolled-back',
  'aborted': 'migration.aborted',
} as const satisfies Partial<Record<MigrationEventKind, string>>;

const hasText = (kind: string): kind is keyof typeof codes => Object.hasOwn(codes, kind);

const withCause: readonly MigrationEventKind[] = ['blocked', 'table-parked', 'back-out'];

/** An event's reason is cut short, and has no code to translate it by. Its blocker has both. */
const causeOf = ({ data, reason }: MigrationEvent, { blockers }: MigrationRecord, locale: Locale): string => {
  const why = typeof data.reason === 'string' ? data.reason : reason;
  const blocker = why
    ? blockers.find((one) => one.table === data.table && one.reason.startsWith(why))
    : undefined;
  const cause = blocker ? findingIn(locale, fromField('reason', blocker)) : why && storedIn(locale, why);
  return [data.table, cause || data.step].filter(Boolean).join(' · ');
};

const maxCauses = 10;

/** `more`: further events of the same kind, whose causes are listed too. */
export const migrationText = (
  event: MigrationEvent,
  record: MigrationRecord,
  locale: Locale,
  { more = [], consoleUrl }: { more?: readonly MigrationEvent[]; consoleUrl?: string | undefined } = {},
): NoticeText => {
  const { kind, data } = event;
  const facts = {
    phase: label(locale, 'migrationPhase', record.phase),
    retainedMb: `${data.retainedMb}`,
    limitMb: `${data.limitMb}`,
  };
  const t = mailMessages(locale);
  const causes = withCause.includes(kind) ? [event, ...more].map((one) => causeOf(one, record, locale)) : [];
  const news = hasText(kind) && t(codes[kind], facts);
  const body = lines(
    news,
    ...causes.slice(0, maxCauses).map((value) => value && t('detail.reason', { value })),
    causes.length > maxCauses && t('statement.more', { count: causes.length - maxCauses }),
    kind === 'aborted' && cleanUpText(locale, record.abort),
  );
  const { no } = record;
  const where = consoleUrl ? `${consoleUrl}/migrations/${no}` : `perennial migrate watch ${no}`;
  return { subject: runSubject(record, news), text: `${body}\n\n${where}` };
};
