import { type InboundMessage, inboundLimits } from '@perennial/domain/desk/inbound/rules';
import { maxAttachments } from '@perennial/domain/desk/ticket/message/rules';
import { shorten } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';

const maxText = inboundLimits.ticketCharacters;
const keptEnd = 4_000;

/** The text as a ticket takes it. Of a longer one the middle is left out: a request often follows a pasted log. */
export const bodyOf = (
  { text, attachments }: Pick<InboundMessage, 'text' | 'attachments'>,
  locale: Locale,
  ...remarks: string[]
): string => {
  const t = mailMessages(locale);
  const count = attachments.length - maxAttachments;
  const notes = count > 0 ? [...remarks, t('inbound.moreFiles', { count })] : remarks;
  const whole = `${text.trim()}\n\n${notes.join('\n')}`.trim();
  if (whole.length <= maxText) return whole;
  const end = `\n\n${t('inbound.shortened')}\n\n${whole.slice(-keptEnd).toWellFormed()}`;
  return `${shorten(whole, maxText - end.length)}${end}`;
};
