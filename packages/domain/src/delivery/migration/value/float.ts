import { msg } from '@perennial/messages/message';
import { isZero, type NumberText, readNumber } from './number-text.ts';
import { shortestBetween } from './shortest.ts';
import type { Canonical } from './trace.ts';

const named: Readonly<Record<string, string>> = {
  nan: 'NaN',
  infinity: 'Infinity',
  inf: 'Infinity',
  '+infinity': 'Infinity',
  '-infinity': '-Infinity',
  '-inf': '-Infinity',
};

/** From this magnitude on, a short decimal can lie exactly halfway between two floats. */
const sparse = { single: 2 ** 24, double: 2 ** 53 };

const singleText = (size: number): string => {
  // At a power of two the gap below is half the gap above, so the nearest decimal may be the wrong one.
  if (size >= sparse.single || Number.isInteger(Math.log2(size))) return shortestBetween(size, true);
  const whole = size.toExponential();
  for (let digits = 1; digits < 9; digits++) {
    const text = size.toExponential(digits - 1);
    if (Math.fround(Number(text)) !== size) continue;
    const halfway = whole.length === text.length + 1 && whole.includes('5e');
    return halfway ? shortestBetween(size, true) : text;
  }
  return size.toExponential(8);
};

const doubleText = (size: number): string =>
  size < sparse.double ? size.toExponential() : shortestBetween(size, false);

/** `d.ddde±x` the way PostgreSQL writes it: plain between 1e-4 and `limit` digits. */
const layOut = (exponential: string, sign: string, limit: number): string => {
  const [mantissa = '', power = '0'] = exponential.split('e');
  const digits = mantissa.replace('.', '').replace(/(?<=.)0+$/, '');
  const exponent = Number(power);
  if (exponent < -4 || exponent >= limit) {
    const tail = digits.length > 1 ? `.${digits.slice(1)}` : '';
    const size = `${Math.abs(exponent)}`.padStart(2, '0');
    return `${sign}${digits[0]}${tail}e${exponent < 0 ? '-' : '+'}${size}`;
  }
  if (exponent < 0) return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`;
  const whole = digits.slice(0, exponent + 1).padEnd(exponent + 1, '0');
  const rest = digits.slice(exponent + 1);
  return rest === '' ? sign + whole : `${sign}${whole}.${rest}`;
};

/** Doubles or, for `real`, singles in the fewest digits that read back the same, as PostgreSQL prints them since version 12. */
export const floatOf = (type: string): Canonical => {
  const single = type === 'real' || type === 'float4';
  const limit = single ? 6 : 15;
  const tooFar = msg('row.range', { type });
  return (text, trace) => {
    const special = named[text.toLowerCase()];
    if (special !== undefined) return special;
    const number: NumberText | undefined = readNumber(text);
    if (number === undefined) return trace.refuse('value.float', msg('row.notNumber'));
    const value = single ? Math.fround(Number(text)) : Number(text);
    if (!Number.isFinite(value) || (value === 0 && !isZero(number)))
      return trace.refuse('value.range', tooFar);
    if (value === 0) return Object.is(value, -0) ? '-0' : '0';
    const size = Math.abs(value);
    return layOut(single ? singleText(size) : doubleText(size), value < 0 ? '-' : '', limit);
  };
};
