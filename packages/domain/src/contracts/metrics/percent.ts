/** A share in percent, floored to three decimals, so that 99.9996 never shows as 100; `null` when there was nothing to share. */
export const percentOf = (part: number, whole: number): number | null =>
  whole === 0 ? null : Math.floor((part * 100_000) / whole) / 1_000;

/** To one decimal, rounded down, so that a missed target never looks met. Stored figures keep three decimals. */
export const percentText = (pct: number): string =>
  pct > 0 && pct < 0.1 ? '< 0.1 %' : `${(Math.floor(Math.round(pct * 1_000) / 100) / 10).toFixed(1)} %`;
