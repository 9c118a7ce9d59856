/** The pause after so many earlier failures. It doubles from `firstMs` up to `maxMs`. */
export const backOffMs = (
  failures: number,
  { firstMs = 1_000, maxMs }: { firstMs?: number; maxMs: number },
): number => Math.min(maxMs, firstMs * 2 ** failures);
