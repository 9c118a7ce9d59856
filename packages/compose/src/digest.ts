/** The leads' daily digest, as text and as HTML. */

import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { PrintedCheckpoint } from '@perennial/domain/platform/audit/printed-checkpoint';
import { formatDuration } from '@perennial/messages/format/duration';
import { formatInstant } from '@perennial/messages/format/time';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { missingSigners } from './approval.ts';

export type DigestFacts = {
  /** The reader's day, and instants in the reader's zone. */
  day: string;
  timeZone: string;
  now: number;
  /** Sorted by time to breach. `more` counts the tickets that are not listed. */
  tickets: readonly { no: string; title: string; level: string; dueAt: number | null }[];
  more: number;
  credits: readonly { ticket: string; customerName: string }[];
  approvals: readonly { title: string; missing: ApprovalRecord['missing']; mine: boolean }[];
  /** The latest audit checkpoint, for the reader to keep. */
  checkpoint?: PrintedCheckpoint | undefined;
};

type Translate = ReturnType<typeof mailMessages>;

type Section = { title: string; count: number; lines: string[] };

const ticketLines = (facts: DigestFacts, t: Translate, locale: Locale): string[] => [
  ...facts.tickets.map(({ no, title, level, dueAt }) => {
    if (dueAt === null) return `${no} ${level} ${title} - ${t('digest.paused')}`;
    const [left, due] = [dueAt - facts.now, formatInstant(dueAt, facts.timeZone)];
    const time = formatDuration(Math.abs(left), locale);
    return `${no} ${level} ${title} - ${left > 0 ? t('digest.left', { time, due }) : t('digest.overdue', { time, due })}`;
  }),
  ...(facts.more > 0 ? [t('digest.more', { count: facts.more })] : []),
];

const sectionsOf = (facts: DigestFacts, t: Translate, locale: Locale): Section[] => [
  {
    title: t('digest.tickets'),
    count: facts.tickets.length + facts.more,
    lines: ticketLines(facts, t, locale),
  },
  {
    title: t('digest.credits'),
    count: facts.credits.length,
    lines: facts.credits.map(({ ticket, customerName }) => `${ticket} ${customerName}`),
  },
  {
    title: t('digest.approvals'),
    count: facts.approvals.length,
    lines: facts.approvals.map(
      ({ title, missing, mine }) =>
        `${title} - ${t(mine ? 'digest.awaitingYou' : 'digest.awaiting', { missing: missingSigners(missing, locale) })}`,
    ),
  },
];

const footerOf = (checkpoint: PrintedCheckpoint | undefined, t: Translate): string[] =>
  checkpoint
    ? [
        `${t('digest.checkpoint')}: ${checkpoint.short}`,
        checkpoint.origin,
        `${checkpoint.size}`,
        checkpoint.root,
        checkpoint.signature,
        checkpoint.line,
        t('digest.keep'),
      ]
    : [`${t('digest.checkpoint')}: ${t('digest.noCheckpoint')}`];

const escaped = (text: string): string => text.replace(/[&<>"']/g, (c) => `&#${c.charCodeAt(0)};`);
const oneLine = (text: string): string => text.replace(/\s+/g, ' ');

export const digestText = (
  facts: DigestFacts,
  locale: Locale,
): { subject: string; text: string; html: string } => {
  const t = mailMessages(locale);
  const sections = sectionsOf(facts, t, locale).map(({ title, count, lines }) => ({
    title: `${title} (${count === 0 ? t('digest.none') : count})`,
    lines: lines.map(oneLine),
  }));
  const footer = footerOf(facts.checkpoint, t);
  const text = [
    ...sections.map(({ title, lines }) => [title, ...lines.map((line) => `- ${line}`)].join('\n')),
    [...footer, '', t('digest.unsubscribe')].join('\n'),
  ].join('\n\n');
  const html = [
    `<!doctype html><html lang="${locale}"><meta charset="utf-8"><body>`,
    ...sections.flatMap(({ title, lines }) => [
      `<h3>${escaped(title)}</h3>`,
      ...(lines.length > 0 ? [`<ul>${lines.map((line) => `<li>${escaped(line)}</li>`).join('')}</ul>`] : []),
    ]),
    `<hr><p style="font-family:monospace;font-size:smaller;overflow-wrap:anywhere">${footer.map(escaped).join('<br>')}</p>`,
    `<p style="font-size:smaller">${escaped(t('digest.unsubscribe'))}</p></body></html>`,
  ].join('\n');
  return { subject: t('digest.subject', { day: facts.day }), text: `${text}\n`, html };
};
