/** PostgreSQL prints `money` by its lc_monetary. The format is learned from how the server printed ±1234567. */

import { msg } from '@perennial/messages/message';
import type { ColumnInfo } from '../schema-info/rules.ts';
import { decimalOf } from './decimal.ts';
import { type Canonical, Trace } from './trace.ts';

const sample = /^(\D*)1(\D*)234\D*567(?:(\D)(0+))?(\D*)$/;

const formatsOf = ({ moneySamples = ['$1,234,567.00', '-$1,234,567.00'] }: ColumnInfo) =>
  moneySamples.map((text) => {
    const [, prefix = '', group = '', point = '', zeros = '', suffix = ''] = sample.exec(text) ?? [];
    return { prefix, group, point, scale: zeros.length, suffix };
  });

export const moneyOf = (column: ColumnInfo, lossy: boolean): Canonical => {
  const [positive, negative] = formatsOf(column);
  const decimal = decimalOf(19, positive?.scale ?? 2, lossy);
  const print: Canonical = (text, trace) => {
    const number = decimal(text, trace);
    if (number === null) return null;
    const [, sign, whole = '', fraction = ''] = /^(-?)(\d+)\.?(\d*)$/.exec(number) ?? [];
    const format = sign === '' ? positive : negative;
    if (sign === undefined || format === undefined)
      return trace.refuse('value.decimal', msg('row.notAmount'));
    const { prefix, group, point, suffix } = format;
    return prefix + whole.replaceAll(/\B(?=(\d{3})+$)/g, group) + point + fraction + suffix;
  };
  const amount = amountOf(column);
  // A domain over money is read as it is printed.
  return (text, trace) => (print(amount(text), new Trace()) === text ? text : print(text, trace));
};

/** The plain number of an amount that the server printed. */
export const amountOf = (column: ColumnInfo): ((text: string) => string) => {
  const [positive] = formatsOf(column);
  const { prefix = '', suffix = '', scale = 0 } = positive ?? {};
  return (text) => {
    const [, before, after] = /^(\D*)\d(?:.*\d)?(\D*)$/.exec(text) ?? [];
    const digits = text.replaceAll(/\D/g, '');
    const number = scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
    return before === prefix && after === suffix ? number : `-${number}`;
  };
};
