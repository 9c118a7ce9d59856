/**
 * Unsealed events carry `{tenant}/{ms}` in a sparse index, which serves as the sealing queue. The timestamp only
 * orders the queue and measures its lag; it is not hashed.
 */
const digits = 15;

export const markerOf = (tenant: string, now: number): string =>
  `${tenant}/${String(now).padStart(digits, '0')}`;

export const tenantOf = (marker: string): string => marker.slice(0, -digits - 1);
export const instantOf = (marker: string): number => Number(marker.slice(-digits));

/** Range of keys with the tenant's prefix. `0` is the character after `/`. */
export const ofTenant = (tenant: string): { $gte: string; $lt: string } => ({
  $gte: `${tenant}/`,
  $lt: `${tenant}0`,
});
