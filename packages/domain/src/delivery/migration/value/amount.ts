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

const displayed = /^([-(]?) ?\p{Sc}? ?(-?)((?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d+)?) ?元?([-)]?)$/u;

/** Also reads an amount as a sheet displays it, such as `¥1,200.00`, `（300）`, `−300` or `300-`. */
export const parseDisplayedAmount = (text: string): Amount | undefined => {
  const plain = parseAmount(text);
  if (plain) return plain;
  const [, before = '', inner = '', digits = '', after = ''] =
    displayed.exec(
      text
        .normalize('NFKC')
        .replace(/[−–—](?=.*\d)|(?<=\d.*)[−–—]/, '-')
        .trim(),
    ) ?? [];
  const sign = before + inner + after;
  return ['', '-', '()'].includes(sign) ? parseAmount((sign && '-') + digits.replaceAll(',', '')) : undefined;
};

/** Half away from zero. */
export const roundAmount = (amount: Amount, scale: number): Amount => {
  if (amount.scale <= scale) return amount;
  const unit = 10n ** BigInt(amount.scale - scale);
  return { units: (amount.units + (amount.units < 0n ? -unit : unit) / 2n) / unit, scale };
};

/** Reads 7476.299999999999, which a server gets by adding floats, as 7476.3. */
export const parseSum = (text: string): Amount | undefined => {
  const amount = parseAmount(text);
  if (!amount || /^-?\d(\.\d+)?e-(1\d|[2-9]\d)$/.test(text)) return amount && zeroAmount;
  const [, decimals] = /\.(\d*?)(?:0{5,}|9{5,})\d{0,4}[1-9]$/.exec(text) ?? [];
  const isFloat = `${amount.units}`.length >= 15 && `${Number(text)}` === text;
  return isFloat && decimals !== undefined ? roundAmount(amount, decimals.length) : amount;
};

/** With two decimals, and further ones only if they are not zero. */
export const moneyText = (text: string): string => {
  const [whole, fraction = ''] = text.split('.');
  return `${whole}.${fraction.replace(/0+$/, '').padEnd(2, '0')}`;
};
