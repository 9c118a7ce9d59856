import { type NumberText, printNumber, readNumber } from '../value/number-text.ts';

const big = ({ digits }: NumberText): bigint => BigInt(digits === '' ? '0' : digits);

/** `text` divided by `factor`, rounded half away from zero to `scale` decimals; undefined where there is no such number. */
export const quotient = (text: string, factor: NumberText, scale: number): string | undefined => {
  const number = readNumber(text);
  const by = big(factor);
  if (number === undefined || by === 0n) return undefined;
  const above = big(number) * 10n ** BigInt(factor.scale + scale);
  const below = by * 10n ** BigInt(number.scale);
  const size = (above * 2n + below) / (below * 2n);
  const negative = number.negative !== factor.negative;
  return printNumber({ negative, digits: size === 0n ? '' : `${size}`, scale });
};
