/** What the year cost the customer, against what it was worth. A line without data has no amount, never zero. */
import type { DateRange } from '../contract-year/rules.ts';
import { addDays, addMonths, daysIn } from '../contract-year/years.ts';
import type { CostBenefit, ReviewInput, ServiceLine, ValueLine } from './rules.ts';

export type ValueFacts = {
  year: DateRange;
  annualFee?: number | undefined;
  credits: number;
  services: readonly ServiceLine[];
  /** Over the measured time of the sites that have a target. */
  downtime?: { allowedMs: number; downMs: number } | undefined;
  /** Of the accepted recommendations of assessments, per year. */
  recommendations?: number | undefined;
};

const total = (lines: readonly { amount?: number | undefined }[]): number =>
  lines.reduce((sum, { amount = 0 }) => sum + amount, 0);

const atRates = (services: readonly ServiceLine[], field: 'used' | 'billed'): number | undefined => {
  const priced = services.flatMap((line) =>
    line.rate === undefined ? [] : { amount: Math.floor(line[field] * line.rate) },
  );
  return priced.length === 0 ? undefined : total(priced);
};

export const costBenefit = (
  facts: ValueFacts,
  { downtimeCostPerHour: costPerHour, benefits: own }: ReviewInput,
): CostBenefit => {
  const { year, annualFee, credits, services, recommendations } = facts;
  const share = daysIn(year) / daysIn({ from: year.from, to: addDays(addMonths(year.from, 12), -1) });
  const downtime =
    facts.downtime && costPerHour !== undefined ? { ...facts.downtime, costPerHour } : undefined;
  const costs: ValueLine[] = [
    { kind: 'fee', amount: annualFee && Math.floor(annualFee * share) },
    { kind: 'billed', amount: atRates(services, 'billed') },
    { kind: 'credits', amount: 0 - credits },
  ];
  const measured: ValueLine[] = [
    { kind: 'services', amount: atRates(services, 'used') },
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
