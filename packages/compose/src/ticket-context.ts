/** A ticket's context in words that keep facts and guesses apart. */

import { correctableFields, sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import { questionsForRequester, takesOutageConfirmation } from '@perennial/domain/desk/ticket/outage';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { labelOrId } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';

type Sourced = Parameters<typeof sourceOf>[0];
type Data = Readonly<Record<string, unknown>>;

/** The name of a ticket's site or module: marked if it is inferred, and replaced if it is only a default. */
export const placeName = (
  ticket: Sourced,
  field: 'site' | 'module',
  name: string,
  locale: Locale,
): string => {
  const t = contextMessages(locale);
  const source = sourceOf(ticket, field);
  return source === 'unknown' ? t(`unknown.${field}`) : t(`value.${source}`, { value: name });
};

/** The end of an acknowledgement: what the requester can answer or confirm at `link`. */
export const linkOffer = (ticket: TicketRecord, link: string, locale: Locale): string => {
  const t = contextMessages(locale);
  const questions = questionsForRequester(ticket).map((field) => `- ${t(`question.${field}`)}`);
  if (questions.length === 0) return lines(mailMessages(locale)('outageLink.offer'), link);
  return lines(
    t('mail.questions'),
    ...questions,
    link,
    takesOutageConfirmation(ticket) && t('mail.orOutage'),
  );
};

/** One line for each value of a `corrected` event. */
export const correctionText = (data: Data, locale: Locale, moduleName: (id: string) => string): string => {
  const t = contextMessages(locale);
  const values: Data = Object(data.values);
  const shown = (field: (typeof correctableFields)[number]): string => {
    const value = values[field];
    if (field === 'site') return String(data.siteName);
    if (field === 'module') return moduleName(String(value));
    if (field === 'requester') return Object.values(Object(value)).join(' ');
    if (field === 'impact' || field === 'urgency' || field === 'channel')
      return labelOrId(locale, field, String(value));
    return oneLine(String(value), 500) || t('none');
  };
  return correctableFields
    .filter((field) => field in values)
    .map((field) =>
      t([data.changed].flat().includes(field) ? 'changed' : 'confirmed', {
        field: t(`field.${field}`),
        value: shown(field),
      }),
    )
    .join('\n');
};

/** The duplicate's values that a `merged` event left out, or the empty string. */
export const conflictText = ({ fields, dataScope }: Data, locale: Locale): string => {
  const t = contextMessages(locale);
  const all: { label: string; text: string }[] = [
    ...(Array.isArray(fields) ? fields : []),
    ...(dataScope ? [{ label: t('field.dataScope'), text: dataScope }] : []),
  ];
  const pairs = all.map(({ label, text }) =>
    mailMessages(locale)('format.pair', { name: label, value: text }),
  );
  return pairs.length > 0 ? lines(t('conflicts'), ...pairs) : '';
};
