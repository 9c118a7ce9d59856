/** The worst first. An unrated advisory ranks above a medium one, because it may be worse. */
export const severities = ['critical', 'high', 'unrated', 'medium', 'low'] as const;
export type Severity = (typeof severities)[number];

export const defaultPatchDays = { critical: 7, high: 30, medium: 90, low: 180 };

/** Unrated if none of them is rated. */
export const worstSeverity = (all: readonly (Severity | undefined)[]): Severity =>
  severities.find((one) => one !== 'unrated' && all.includes(one)) ?? 'unrated';
