/** Compares a business total of the source with the target's, group by group and exactly. */

import { asEvidence, type Coded, msg } from '@perennial/messages/message';
import type { Total } from '../plan/rules.ts';
import {
  type Amount,
  addAmounts,
  amountText,
  parseSum,
  subtractAmounts,
  zeroAmount,
} from '../value/amount.ts';
import type { ReportTotal, TotalLine } from './rules.ts';

/** The grouping values, followed by the amount. */
export type TotalRows = readonly (readonly (string | null)[])[];

export type MeasuredTotal = { total: Total; result: ReportTotal };

export const maxTotalRows = 200_000;

/** Groups that a report lists for each total, and the length to which it cuts their values. */
const maxListed = 500;
const maxLength = 100;

type Sides = { source?: Amount; target?: Amount };

const differenceOf = ({ source = zeroAmount, target = zeroAmount }: Sides): Amount =>
  subtractAmounts(target, source);

export const lineOf = (sides: Sides): TotalLine => {
  const difference = differenceOf(sides);
  const text = (amount?: Amount) =>
    amount ? amountText(addAmounts(amount, { units: 0n, scale: difference.scale })) : null;
  return { source: text(sides.source), target: text(sides.target), difference: amountText(difference) };
};

export const unmeasuredTotal = ({ id, title }: Total, evidence: Coded<'evidence'>): ReportTotal => ({
  id,
  ...title,
  verdict: 'inconclusive',
  ...evidence,
  groups: 0,
  differing: 0,
  rows: [],
});

/** Rows of the same group are added up. A missing group and a NULL amount count as zero. */
export const compareTotal = (total: Total, results: Record<keyof Sides, TotalRows>): ReportTotal => {
  if ([...results.source, ...results.target].every((row) => row.at(-1) === null))
    return unmeasuredTotal(total, asEvidence(msg('accounting.nothing')));
  const width = (results.source[0] ?? results.target[0])?.length;
  const groups = new Map<string, Sides & { group: (string | null)[] }>();
  const sum = { source: zeroAmount, target: zeroAmount };
  for (const side of ['source', 'target'] as const) {
    if (results[side].length > maxTotalRows)
      return unmeasuredTotal(total, asEvidence(msg('verify.tooManyRows', { limit: maxTotalRows })));
    for (const row of results[side]) {
      const amount = parseSum(row.at(-1) ?? '0');
      if (amount === undefined || row.length !== width)
        return unmeasuredTotal(total, asEvidence(msg('mapping.totalShape')));
      const group = row.slice(0, -1);
      const key = JSON.stringify(group);
      const entry = groups.get(key) ?? { group };
      entry[side] = addAmounts(entry[side] ?? zeroAmount, amount);
      groups.set(key, entry);
      sum[side] = addAmounts(sum[side], amount);
    }
  }
  const sorted = [...groups].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, entry]) => entry);
  const { differing = [], equal = [] } = Object.groupBy(sorted, (entry) =>
    differenceOf(entry).units === 0n ? 'equal' : 'differing',
  );
  const counts = { groups: groups.size, differing: differing.length };
  return {
    id: total.id,
    ...total.title,
    verdict: differing.length === 0 ? 'passed' : 'failed',
    ...asEvidence(msg('mapping.totalCompared', counts)),
    ...counts,
    rows: [...differing, ...equal].slice(0, maxListed).map((entry) => ({
      group: entry.group.map((value) => value && [...value].slice(0, maxLength).join('')),
      ...lineOf(entry),
    })),
    sum: lineOf(sum),
  };
};
