/**
 * Exact shortest decimal that is strictly nearer to a float than to its neighbours. JavaScript also accepts a
 * decimal exactly halfway; PostgreSQL never prints one, so that parsing does not depend on tie-breaking.
 */

const view = new DataView(new ArrayBuffer(8));

/** `fraction * 2 ** power`; `edge`: the neighbour below is twice as near as the one above. */
type Parts = { fraction: bigint; power: number; edge: boolean };

const partsOf = (bits: bigint, fractionBits: number, exponent: number, bias: number): Parts => {
  const hidden = 1n << BigInt(fractionBits);
  const fraction = bits & (hidden - 1n);
  return {
    fraction: exponent === 0 ? fraction : fraction | hidden,
    power: Math.max(exponent, 1) - bias - fractionBits,
    edge: fraction === 0n && exponent > 1,
  };
};

const ofSingle = (value: number): Parts => {
  view.setFloat32(0, value);
  const bits = view.getUint32(0);
  return partsOf(BigInt(bits), 23, (bits >>> 23) & 0xff, 127);
};

const ofDouble = (value: number): Parts => {
  view.setFloat64(0, value);
  return partsOf(view.getBigUint64(0), 52, (view.getUint16(0) >>> 4) & 0x7ff, 1023);
};

const power10 = (n: number): bigint => 10n ** BigInt(Math.max(0, n));
const power2 = (n: number): bigint => 1n << BigInt(Math.max(0, n));

/** Formats a positive finite number in `toExponential` notation. */
export const shortestBetween = (value: number, single: boolean): string => {
  const { fraction, power, edge } = single ? ofSingle(value) : ofDouble(value);
  // With 30 digits, rounding cannot reach the next power of ten.
  const exponent = Number(value.toExponential(30).split('e')[1]);
  for (let digits = 1; ; digits++) {
    const last = exponent - digits + 1;
    // All values are in quarter ULPs, scaled to integers.
    const quarter = power2(power - 2) * power10(-last);
    const step = power2(2 - power) * power10(last);
    const exact = fraction * 4n * quarter;
    const lower = exact / step;
    const [down, up] = [exact - lower * step, (lower + 1n) * step - exact];
    const [downFits, upFits] = [down < (edge ? 1n : 2n) * quarter, up < 2n * quarter];
    if (!downFits && !upFits) continue;
    const nearer = down < up || (down === up && lower % 2n === 0n);
    const text = `${downFits && (nearer || !upFits) ? lower : lower + 1n}`;
    return `${text[0]}.${text.slice(1)}0e${exponent + text.length - digits}`;
  }
};
