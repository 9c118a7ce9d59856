/** Exact decimal arithmetic for sums and totals. */

/** `units` × 10^-`scale`. */
export type Amount = { units: bigint; scale: number };

export const zeroAmount: Amount = { units: 0n, scale: 0 };

export const parseAmount = (text: string): Amount | undefined => {
  const [, sign = '', whole = '', fraction = '', exponent = '0'] =
    /^([+-]?)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,3}))?$/i.exec(text.trim()) ?? [];
  if (whole + fraction === '') return undefined;
  const scale = fraction.length - Number(exponent);
  return {
    units: BigInt(sign + whole + fraction) * 10n ** BigInt(Math.max(0, -scale)),
    scale: Math.max(0, scale),
  };
};

export const addAmounts = (a: Amount, b: Amount): Amount => {
  const scale = Math.max(a.scale, b.scale);
  return {
    units: a.units * 10n ** BigInt(scale - a.scale) + b.units * 10n ** BigInt(scale - b.scale),
    scale,
  };
};

export const subtractAmounts = (a: Amount, b: Amount): Amount => addAmounts(a, { ...b, units: -b.units });

export const amountText = ({ units, scale }: Amount): string => {
  const digits = `${units < 0n ? -units : units}`.padStart(scale + 1, '0');
  const text = scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
  return units < 0n ? `-${text}` : text;
};

export const isZeroText = (text: string): boolean => !/[1-9]/.test(text);

/** An amount with thousands separators, or a dash for none. */
export const groupedDigits = (text: string | null): string =>
  text?.replace(/\d+/, (whole) => BigInt(whole).toLocaleString('en')) ?? '–';

export const multiplyAmounts = (a: Amount, b: Amount): Amount => ({
  units: a.units * b.units,
  scale: a.scale + b.scale,
});

/** Also reads an amount as a sheet displays it, such as `¥1,200.00`, `（300）` or `300-`. */
export const parseDisplayedAmount = (text: string): Amount | undefined =>
  parseAmount(text) ??
  parseAmount(
    text
      .normalize('NFKC')
      .replace(/[\s\p{Sc}元]|,(?=\d{3}\b)/gu, '')
      .replace(/^\((.*)\)$|^(.*)-$/, '-$1$2'),
  );
