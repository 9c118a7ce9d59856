/** Account emails: one-time links and codes, and notifications of passkey changes. */

import type { ConfirmationLetter } from '@perennial/domain/platform/approval/rules';
import type { VendorContact } from '@perennial/domain/platform/vendor/rules';
import { formatInstant } from '@perennial/messages/format/time';
import { mailMessages } from '@perennial/messages/mail';
import { confirmationMessages } from '@perennial/messages/platform/confirmation';
import type { Locale } from '@perennial/messages/translate';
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

/** `portalOf` is set if the code is the only factor. */
type CodeFacts = {
  kind: 'signInCode';
  name: string;
  code: string;
  minutes: number;
  portalOf?: VendorContact;
};

const portalName = (locale: Locale, vendor: VendorContact | undefined): string => {
  const t = mailMessages(locale);
  return vendor?.name ? t('account.vendorPortal', { vendor: vendor.name }) : t('account.portal');
};

const codeText = (locale: Locale, { portalOf, ...facts }: CodeFacts): NoticeText => {
  const t = mailMessages(locale);
  return portalOf
    ? {
        subject: t('portalCode.subject', { portal: portalName(locale, portalOf) }),
        text: t('portalCode.text', facts),
      }
    : { subject: t('signInCode.subject'), text: t('signInCode.text', facts) };
};

const linkText = (
  locale: Locale,
  { kind, name, url, expiresAt, timeZone, vendor }: LinkFacts,
): NoticeText => {
  const t = mailMessages(locale);
  const facts = { name, url, until: formatInstant(expiresAt, timeZone) };
  if (kind === 'survey' || kind === 'surveyReminder')
    return { subject: t(`${kind}.subject`), text: t(`${kind}.text`, facts) };
  const portal = portalName(locale, vendor);
  const help = vendor?.hotline ? [t('account.hotline', { hotline: vendor.hotline })] : [];
  return {
    subject: t(`${kind}.subject`, { portal }),
    text: [t(`${kind}.text`, { ...facts, portal }), ...help].join('\n\n'),
  };
};

export const letterText = (
  locale: Locale,
  letter: LinkFacts | AccountFacts | CodeFacts | ConfirmationLetter,
): NoticeText => {
  if ('url' in letter) return linkText(locale, letter);
  if (letter.kind === 'signInCode') return codeText(locale, letter);
  if (letter.kind === 'confirmationCode') {
    const c = confirmationMessages(locale);
    return { subject: c('mail.subject', letter).trim(), text: c('mail.text', letter) };
  }
  const t = mailMessages(locale);
  const subject = t(`${letter.kind}.subject`);
  const { kind, name, passkey, at, timeZone } = letter;
  return { subject, text: t(`${kind}.text`, { name, passkey, at: formatInstant(at, timeZone) }) };
};
