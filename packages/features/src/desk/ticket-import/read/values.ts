/** Reads states, levels and ratings as people and other systems write them. */

import { listOf, synonyms } from '@perennial/domain/desk/ticket-import/vocabulary';
import { halfWidth } from '@perennial/domain/input/half-width';
import { wordFinder } from '@perennial/tabular/columns';

export type Choice = keyof typeof synonyms;

const choices = new Map(
  Object.entries(synonyms).map(([field, values]) => [
    field,
    wordFinder(
      Object.entries(values).flatMap(([value, words]) =>
        [value, ...listOf(words)].map((word): [string, string] => [word, value]),
      ),
    ),
  ]),
);

/** Undefined if the field has no such value. `P1 - Critical` counts by its first word. */
export const known = (field: string, text = ''): string | undefined =>
  choices.get(field)?.(field === 'level' ? text.replace(/^(p\d)\b.*/i, '$1') : text);

/** `4`, `4.0`, `4/5` or `4分`; undefined for anything but 1 to 5. */
export const readRating = (text: string): number | undefined => {
  const rating = Number(halfWidth(text).replace(/\s*(\/\s*5|分|星)$/, ''));
  return [1, 2, 3, 4, 5].includes(rating) ? rating : undefined;
};

/** A whole number as a spreadsheet or pandas saves it (`3.0`, `3.00E+00`), in digits. A rounded long one stays. */
export const plainNumber = (text: string): string => {
  const digits = halfWidth(text).replace(/^(\d+)\.0+$/, '$1');
  return /^\d(\.\d+)?e\+0?[0-2]$/i.test(digits) ? `${Number(digits)}` : digits;
};
