/** A signed report is never rewritten. A correction is another signed report, which refers to it. */
import type { ServiceKey } from '../../contracts/entitlement/rules.ts';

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

/** How a finalised report compares with today's calculation. */
export type Standing = {
  report: string;
  currency: string;
  differences: readonly Difference[];
  correction?: { report: string; isSigned: boolean } | undefined;
};

const amountsOfWork: readonly Difference['figure'][] = ['used', 'done', 'imported'];
const pricesOfWork: readonly Difference['figure'][] = ['worth', 'billed', 'overage'];

/** Whether work was recorded after the report was finalised, and nothing in it was disproved. */
export const isAddedLater = (differences: readonly Difference[]): boolean =>
  differences.some(({ figure }) => amountsOfWork.includes(figure)) &&
  differences.every(
    ({ figure, signed, now }) =>
      [...amountsOfWork, ...pricesOfWork].includes(figure) && (now ?? 0) > (signed ?? 0),
  );
