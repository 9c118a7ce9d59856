/// <reference path="./dictionaries.d.ts" />
import characters from 'opencc-js/dict/TSCharacters';

/** Spellings that are interchangeable in ERP terms (对帐 and 对账, 回覆 and 回复), but that OpenCC keeps apart. */
const variants = '帳 账|帐 账|覆 复';

const simplified = new Map<string, string>();
for (const pair of `${characters}|${variants}`.split('|')) {
  const [from = '', to = ''] = pair.split(' ');
  if (from.length === to.length) simplified.set(from, to);
}

/** Matching only these is much faster than looking up every Han character. */
const foldable = new RegExp(
  `[${[...simplified.keys()].filter((one) => /^[\u3400-\u9fff]$/.test(one)).join('')}]`,
  'g',
);

/** Folds traditional characters for comparison, not for display. Offsets stay the same. */
export const simplify = (text: string): string =>
  text.replace(foldable, (character) => simplified.get(character) ?? character);
