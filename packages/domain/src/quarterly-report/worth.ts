/** What the services of the annual fee would have cost by the contract's own rates. */
import { feeFor } from '../fee/part-of-year.ts';
import { isTold } from './is-told.ts';
import type { DrawFact, QuarterFacts, QuarterlyReport, WorthLine } from './rules.ts';

const hourMs = 3_600_000;

/** Minor units, floored; nothing for a service without a rate. */
export const worthOf = ({ unit, units, rate }: DrawFact): { amount?: number } =>
  rate === undefined ? {} : { amount: Math.floor((units * rate) / (unit === 'hours' ? hourMs : 1)) };

/** A line for each service and rate that tickets of the period drew on. */
export const worth = (facts: QuarterFacts): QuarterlyReport['worth'] => {
  const { tickets, period, contract } = facts;
  const lines = new Map<string, WorthLine>();
  for (const { openedAt, drawn } of tickets) {
    if (!drawn || !isTold(facts, openedAt)) continue;
    const { service, unit, units, rate } = drawn;
    const { amount } = worthOf(drawn);
    if (rate === undefined || amount === undefined) continue;
    const key = `${service}/${unit}/${rate}`;
    const line = lines.get(key) ?? { service, unit, units: 0, rate, amount: 0 };
    lines.set(key, { ...line, units: line.units + units, amount: line.amount + amount });
  }
  const all = [...lines.values()].toSorted(
    (a, b) => b.amount - a.amount || a.service.localeCompare(b.service) || a.rate - b.rate,
  );
  const { annualFee } = contract;
  return {
    lines: all,
    total: all.reduce((sum, { amount }) => sum + amount, 0),
    ...(annualFee ? { fee: feeFor(period.name, annualFee.amount) } : {}),
  };
};
