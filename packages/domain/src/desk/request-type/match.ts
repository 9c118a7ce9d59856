import { escapeRegExp } from '../../text/escape-regexp.ts';

const fullWidthOffset = 0xfee0;

const inEitherWidth = (character: string): string =>
  /[!-~]/.test(character)
    ? `(?:${escapeRegExp(character)}|${String.fromCharCode(character.charCodeAt(0) + fullWidthOffset)})`
    : character;

export const narrowed = (text: string): string => text.replaceAll(/[！-～]/g, (one) => one.normalize('NFKC'));

/** Matches a field's whole value, ignoring case and the width of letters, digits and punctuation. MongoDB can run it too. */
export const fieldPattern = (text: string): RegExp => {
  const characters = [...narrowed(text).replaceAll(/\p{Cc}+/gu, ' ')];
  return new RegExp(`^${characters.map(inEitherWidth).join('')}$`, 'i');
};
