/** In the order in which a statement lists the entries of one day. */
export const entryKinds = [
  'fee',
  'overage',
  'charge',
  'discount',
  'tax',
  'credit',
  'carried',
  'payment',
  'opening',
] as const;

export const totalOf = (lines: readonly { amount: number }[]): number =>
  lines.reduce((sum, { amount }) => sum + amount, 0);

/** Merges the lines that have the same key into the first of them, and drops those that cancel out. */
export const netted = <Line extends { amount: number }>(
  lines: readonly Line[],
  keyOf: (line: Line) => unknown[],
): Line[] =>
  [...Map.groupBy(lines, (line) => JSON.stringify(keyOf(line))).values()].flatMap((group) => {
    const amount = totalOf(group);
    return group[0] && amount !== 0 ? [{ ...group[0], amount }] : [];
  });

/** `milliPct` is in thousandths of a percent. Halves round away from zero, so that a refund mirrors its charge. */
export const shareOf = (amount: number, milliPct: number): number =>
  Number((BigInt(amount) * BigInt(milliPct) + BigInt(Math.sign(amount) * 50_000)) / 100_000n);
