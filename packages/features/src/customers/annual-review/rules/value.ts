/** What the year cost the customer, against what it was worth. A line without data has no amount, never zero. */
import type { CostBenefit, ReviewInput, ValueLine } from '../rules.ts';

export type ValueFacts = {
  /** For the days of this year. */
  fee?: number | undefined;
  credits: number;
  /** The prices of customizations, trainings and visits, and other charges. */
  extras?: number;
  /** The year's work at the rates then in force, and its overage. Absent if the contract has no rates. */
  priced?: { worth: number; billed: number } | undefined;
  /** Over the measured time of the sites that have a target. */
  downtime?: { allowedMs: number; downMs: number } | undefined;
  /** Of the accepted recommendations of assessments, per year. */
  recommendations?: number | undefined;
};

const total = (lines: readonly { amount?: number | undefined }[]): number =>
  lines.reduce((sum, { amount = 0 }) => sum + amount, 0);

export const costBenefit = (
  facts: ValueFacts,
  { downtimeCostPerHour: costPerHour, benefits: own }: ReviewInput,
): CostBenefit => {
  const { fee, credits, priced, extras, recommendations } = facts;
  const downtime =
    facts.downtime && costPerHour !== undefined ? { ...facts.downtime, costPerHour } : undefined;
  const costs: ValueLine[] = [
    { kind: 'fee', amount: fee },
    { kind: 'billed', amount: priced?.billed },
    ...(extras ? [{ kind: 'extras', amount: extras } as const] : []),
    { kind: 'credits', amount: 0 - credits },
  ];
  const measured: ValueLine[] = [
    { kind: 'services', amount: priced?.worth },
    {
      kind: 'downtime',
      amount:
        downtime && Math.trunc(((downtime.allowedMs - downtime.downMs) * downtime.costPerHour) / 3_600_000),
    },
    { kind: 'recommendations', amount: recommendations },
  ];
  const benefits = [...measured, ...own];
  return { costs, benefits, cost: total(costs), benefit: total(benefits), downtime };
};
