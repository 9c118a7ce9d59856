/** Account emails: one-time links and codes, and notifications of passkey changes. */

import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { formatInstant } from './format.ts';
import type { NoticeText } from './notice.ts';

/** `expiresAt`: epoch ms; shown in the reader's `timeZone`. */
export type LinkFacts = {
  kind: 'invitation' | 'reset' | 'survey' | 'surveyReminder';
  name: string;
  url: string;
  expiresAt: number;
  timeZone: string;
};

/** `at`: epoch ms, shown likewise; `passkey` as its owner calls it. */
export type AccountFacts = {
  kind: 'passkeyAdded' | 'passkeyRemoved';
  name: string;
  passkey: string;
  at: number;
  timeZone: string;
};

type CodeFacts = { kind: 'signInCode'; name: string; code: string; minutes: number };

export const letterText = (locale: Locale, letter: LinkFacts | AccountFacts | CodeFacts): NoticeText => {
  const t = mailMessages(locale);
  const subject = t(`${letter.kind}.subject`);
  if (letter.kind === 'signInCode') return { subject, text: t('signInCode.text', letter) };
  if ('url' in letter) {
    const { kind, name, url, expiresAt, timeZone } = letter;
    return { subject, text: t(`${kind}.text`, { name, url, until: formatInstant(expiresAt, timeZone) }) };
  }
  const { kind, name, passkey, at, timeZone } = letter;
  return { subject, text: t(`${kind}.text`, { name, passkey, at: formatInstant(at, timeZone) }) };
};
