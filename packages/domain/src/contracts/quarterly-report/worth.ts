/** What the services of the annual fee would have cost by the contract's own rates. */

import { feeFor } from '../../billing/fee/part-of-year.ts';
import { priceOf } from '../../billing/overage/price.ts';
import { isTold } from './is-told.ts';
import type { DrawFact, QuarterFacts, QuarterlyReport, WorthLine } from './rules.ts';

/** Minor units, floored; nothing for a service without a rate. */
export const worthOf = ({ unit, units, rate }: DrawFact): { amount?: number } =>
  rate === undefined ? {} : { amount: priceOf(unit, units, rate) };

/** A line for each service and rate that the period's work drew on. */
export const worth = (facts: QuarterFacts): QuarterlyReport['worth'] => {
  const { tickets, period, contract } = facts;
  const lines = new Map<string, WorthLine>();
  const work =
    facts.work ?? tickets.flatMap(({ openedAt, drawn }) => (drawn && isTold(facts, openedAt) ? drawn : []));
  for (const drawn of work) {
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
    ...(annualFee ? { fee: facts.fee ?? feeFor(period.name, annualFee.amount) } : {}),
  };
};
