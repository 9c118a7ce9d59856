import { signer as en } from '../en/pages/signers.ts';
import { defineMessages, type Locale } from '../translate.ts';
import { signer as zh } from '../zh-CN/pages/signers.ts';

export const signerMessages = defineMessages(en, zh);

/** Appends the name of an approval's preset, if it has one. */
export const withPresetName = (text: string, locale: Locale, preset: 'small-team' | undefined): string =>
  preset ? `${text} · ${signerMessages(locale)(`preset.${preset}`)}` : text;

/** Marks an emergency approval, with the state of its review. */
export const withEmergencyMark = (
  text: string,
  locale: Locale,
  review: 'pending' | 'overdue' | 'approved' | 'rejected' | undefined,
): string => (review ? `${text} · ${signerMessages(locale)(`emergency.${review}`)}` : text);
