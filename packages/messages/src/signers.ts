import { signer as en } from './en/pages/signers.ts';
import { defineMessages, type Locale } from './translate.ts';
import { signer as zh } from './zh-CN/pages/signers.ts';

export const signerMessages = defineMessages(en, zh);

/** Appends the name of an approval's preset, if it has one. */
export const withPresetName = (text: string, locale: Locale, preset: 'small-team' | undefined): string =>
  preset ? `${text} · ${signerMessages(locale)(`preset.${preset}`)}` : text;
