/** Account emails: one-time links and codes, and notifications of passkey changes. */

import type { VendorContact } from '@perennial/domain/vendor/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { formatInstant } from './format.ts';
import type { NoticeText } from './notice.ts';

/** `expiresAt`: epoch ms; shown in the reader's `timeZone`. */
export type LinkFacts = {
  kind: 'invitation' | 'reset' | 'recovery' | 'survey' | 'surveyReminder';
  name: string;
  url: string;
  expiresAt: number;
  timeZone: string;
  vendor?: VendorContact;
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

const linkText = (
  locale: Locale,
  { kind, name, url, expiresAt, timeZone, vendor }: LinkFacts,
): NoticeText => {
  const t = mailMessages(locale);
  const facts = { name, url, until: formatInstant(expiresAt, timeZone) };
  if (kind === 'survey' || kind === 'surveyReminder')
    return { subject: t(`${kind}.subject`), text: t(`${kind}.text`, facts) };
  const portal = vendor?.name ? t('account.vendorPortal', { vendor: vendor.name }) : t('account.portal');
  const help = vendor?.hotline ? [t('account.hotline', { hotline: vendor.hotline })] : [];
  return {
    subject: t(`${kind}.subject`, { portal }),
    text: [t(`${kind}.text`, { ...facts, portal }), ...help].join('\n\n'),
  };
};

export const letterText = (locale: Locale, letter: LinkFacts | AccountFacts | CodeFacts): NoticeText => {
  if ('url' in letter) return linkText(locale, letter);
  const t = mailMessages(locale);
  const subject = t(`${letter.kind}.subject`);
  if (letter.kind === 'signInCode') return { subject, text: t('signInCode.text', letter) };
  const { kind, name, passkey, at, timeZone } = letter;
  return { subject, text: t(`${kind}.text`, { name, passkey, at: formatInstant(at, timeZone) }) };
};
