/** A signed report is never rewritten. A correction is another signed report, which refers to it. */
import type { ServiceKey } from '../entitlement/rules.ts';

export const figureUnits = {
  due: 'count',
  met: 'count',
  credits: 'money',
  fee: 'money',
  overage: 'money',
  worth: 'money',
  availability: 'percent',
  outages: 'count',
  inconclusive: 'count',
  promised: 'count',
  used: 'count',
  billed: 'count',
  done: 'count',
  unmeasuredDays: 'count',
  imported: 'count',
  nextFee: 'money',
} as const;

/** Null: not measured, or inconclusive. Hours are in hours. */
export type Difference = {
  figure: keyof typeof figureUnits;
  service?: ServiceKey | undefined;
  signed: number | null;
  now: number | null;
};

/** `report` is the period of a quarterly report, or the number of an annual review. */
export type Corrects = { report: string; hash: string; reason: string; differences: Difference[] };
