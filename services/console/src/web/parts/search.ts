/** Parses URL search parameters. Invalid values are ignored, so that an old link still opens. */

export const maxTextLength = 400;

const textOf = (value: unknown): string | undefined => {
  // The router parses a string of digits as a number.
  const text = typeof value === 'number' ? `${value}` : value;
  return typeof text === 'string' && text !== '' && text.length <= maxTextLength ? text : undefined;
};

/** Keeps the values that are non-empty strings. */
export const textIn = <K extends string>(given: Record<K, unknown>): { [N in K]?: string } => {
  const read: { [N in K]?: string } = {};
  for (const name in given) {
    const text = textOf(given[name]);
    if (text !== undefined) read[name] = text;
  }
  return read;
};

/** Those of `known` that the value names, in their own order. */
export const someOf = <T extends string>(known: readonly T[], value: unknown): T[] => {
  const given: unknown[] = Array.isArray(value) ? value : [value];
  return known.filter((one) => given.includes(one));
};
