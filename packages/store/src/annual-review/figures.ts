/** The figures of a contract year and of its calendar quarters, by the definitions of the quarterly report. */
import { type PeriodFigures, periodMetrics } from '@perennial/domain/annual-review/rules';
import { isWithin, type Period } from '@perennial/domain/attainment/in-period';
import { periodRange } from '@perennial/domain/attainment/period';
import { periodOf } from '@perennial/domain/entitlement/period';
import { availabilityOf } from '@perennial/domain/monitor/intervals';
import { isCredited } from '@perennial/domain/quarterly-report/evidence';
import { figuresOf } from '@perennial/domain/quarterly-report/figures';
import type { QuarterFacts } from '@perennial/domain/quarterly-report/rules';
import { everyItem } from '../every-item.ts';
import { contractAvailability } from '../monitor/availability.ts';
import type { Store } from '../ports.ts';
import type { ReviewedYear } from './year.ts';

/** A year that does not start with a quarter has five, of which two are partial. */
const quartersOf = ({
  period,
  until,
  contract: { timeZone },
}: ReviewedYear): (Period & { name: string })[] => {
  const quarters = [];
  for (let from = period.from; from < until; from = quarters.at(-1)?.to ?? until) {
    const name = periodOf('quarter', from, timeZone);
    quarters.push({ name, from, to: Math.min(periodRange(name, timeZone).to, period.to) });
  }
  return quarters;
};

export const yearFigures = async (store: Store, of: ReviewedYear, facts: QuarterFacts) => {
  const { scope, contract, period, until } = of;
  const all = await everyItem((page) => store.credits.list(scope, { ...page, contract: contract.id }));
  const measure = async (span: Period & { name: string }, metrics?: typeof periodMetrics) => {
    const end = Math.min(span.to, until);
    const sites = await contractAvailability(store, scope, contract, span, end);
    const {
      percent = null,
      unknownMs,
      downMs,
      upMs,
      degradedMs,
    } = availabilityOf(sites.flatMap(({ intervals }) => intervals));
    const promises =
      span === period
        ? facts.promises
        : facts.promises.filter(({ dueAt }) => isWithin(dueAt ?? until - 1, span));
    const figures: PeriodFigures = {
      ...{ name: span.name, availabilityPct: percent, unknownMs },
      figures: figuresOf({ ...facts, promises, period: span, until: end }, metrics)
        // The credits of `facts` are those of a calendar year.
        .filter(({ metric }) => metric !== 'service-credits')
        .map(({ evidence: _, ...figure }) => figure),
      credits: all.reduce(
        (sum, { credit }) => sum + (isCredited(credit) && isWithin(credit.dueAt, span) ? credit.amount : 0),
        0,
      ),
    };
    return { figures, downMs, measuredMs: upMs + degradedMs + downMs };
  };
  const { figures: whole, downMs, measuredMs } = await measure(period);
  const quarters = [];
  for (const quarter of quartersOf(of)) quarters.push((await measure(quarter, periodMetrics)).figures);
  const target = contract.availability?.target;
  const allowedMs =
    target === undefined || measuredMs === 0 ? undefined : Math.floor((measuredMs * (100 - target)) / 100);
  return { whole, quarters, downtime: allowedMs === undefined ? undefined : { allowedMs, downMs } };
};
