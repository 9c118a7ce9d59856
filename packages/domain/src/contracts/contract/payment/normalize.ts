import type { PaymentShare } from '../rules.ts';
import type { PaymentScheduleFile } from './schema.ts';

export const milliPctOf = (share: { percent: number } | { milliPct: number }): number =>
  'percent' in share ? Math.round(share.percent * 1_000) : share.milliPct;

/** Oldest first. */
export const paymentScheduleOf = (file: PaymentScheduleFile): PaymentShare[] =>
  file.map((share) => ({ on: share.on, milliPct: milliPctOf(share) })).sort((a, b) => (a.on < b.on ? -1 : 1));
