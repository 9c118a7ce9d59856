/** Pairs of types whose text differs in more than spelling. They apply where a target column takes one source column as it is. */

import { msg } from '@perennial/messages/message';
import type { ColumnInfo } from '../schema-info/rules.ts';
import { arrayItems, arrayText } from './array.ts';
import type { Canonical } from './trace.ts';

type Type = Pick<ColumnInfo, 'kind' | 'type' | 'length'>;

/** `reverse` returns text that it cannot convert unchanged, for the source to refuse. */
export type Conversion = { forward: Canonical; reverse: (text: string) => string };

/** The values of MySQL's `enum('a','it''s')` or `set(…)`. */
export const labelsOf = (type: string): string[] =>
  [...type.matchAll(/'((?:[^']|'')*)'/g)].map(([, label = '']) =>
    label.replaceAll(/''|\\[\\nr]/g, (pair) => ({ "''": "'", '\\n': '\n', '\\r': '\r' })[pair] ?? '\\'),
  );

export const isSetToArray = (from: Type, to: Type): boolean =>
  from.type.startsWith('set(') && to.type.endsWith('[]');

const setToArray: Conversion = {
  forward: (text) => arrayText(text === '' ? [] : text.split(',')),
  reverse: (text) => arrayItems(text)?.join(',') ?? text,
};

const bitsToNumber = (length = 1): Conversion => ({
  forward: (text, trace) =>
    /^[01]+$/.test(text) ? `${BigInt(`0b${text}`)}` : trace.refuse('value.bits', msg('row.notBits')),
  reverse: (text) => (/^\d+$/.test(text) ? BigInt(text).toString(2).padStart(length, '0') : text),
});

export const conversionOf = (from: Type, to: Type): Conversion | undefined => {
  if (isSetToArray(from, to)) return setToArray;
  if (from.kind === 'bits' && (to.kind === 'integer' || to.kind === 'decimal'))
    return bitsToNumber(from.length);
  return undefined;
};
