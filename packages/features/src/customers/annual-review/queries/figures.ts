/** The figures of a contract year and of its quarters, by the definitions of the quarterly report. */

import { isWithin, type Period } from '@perennial/domain/contracts/attainment/in-period';
import { periodsIn } from '@perennial/domain/contracts/contract/periods';
import { isConclusive } from '@perennial/domain/contracts/coverage/rules';
import { recordsCoverage } from '@perennial/domain/contracts/opening/records-begin';
import { isCredited } from '@perennial/domain/contracts/quarterly-report/evidence';
import { figuresOf } from '@perennial/domain/contracts/quarterly-report/figures';
import type { QuarterFacts } from '@perennial/domain/contracts/quarterly-report/rules';
import { bookingSpan } from '@perennial/store/contracts/contract/effective';
import { everyItem } from '@perennial/store/every-item';
import { contractAvailability } from '../../../prevention/monitor/queries/availability.ts';
import type { Store } from '../../../store.ts';
import { type PeriodFigures, periodMetrics } from '../rules.ts';
import type { ReviewedYear } from './year.ts';

/** Those that have begun. With calendar periods, a year that does not start with a quarter has five. */
const quartersOf = ({ period, until, year, contract }: ReviewedYear): (Period & { name: string })[] =>
  periodsIn(contract, 'quarter', year)
    .map(({ name, startsAt, endsAt }) => ({
      name,
      from: Math.max(startsAt, period.from),
      to: Math.min(endsAt, period.to),
    }))
    .filter(({ from }) => from < until);

export const yearFigures = async (store: Store, of: ReviewedYear, facts: QuarterFacts) => {
  const { scope, contract, period, until } = of;
  const all = await everyItem((page) => store.credits.list(scope, { ...page, contract: contract.id }));
  const measure = async (span: Period & { name: string }, metrics?: typeof periodMetrics) => {
    const end = Math.min(span.to, until);
    const booked = bookingSpan(contract, span);
    const {
      percent = null,
      coverage,
      unknownMs,
      downMs,
      upMs,
      degradedMs,
    } = await contractAvailability(store, scope, contract, span, end);
    const promises =
      span === period
        ? facts.promises
        : facts.promises.filter(({ dueAt }) => isWithin(dueAt ?? until - 1, booked));
    const unmeasured = facts.unmeasured && {
      ...facts.unmeasured,
      coverage: recordsCoverage(contract, facts.unmeasured.recordsFrom, { from: span.from, to: end }),
    };
    const figures: PeriodFigures = {
      name: span.name,
      availabilityPct: percent,
      coverage,
      unknownMs,
      figures: figuresOf({ ...facts, promises, unmeasured, period: span, until: end }, metrics)
        // The credits of `facts` are those of the whole year.
        .filter(({ metric }) => metric !== 'service-credits')
        .map(({ evidence: _, ...figure }) => figure),
      credits: all.reduce(
        (sum, { credit }) =>
          sum +
          (isCredited(credit) && isWithin(credit.dueAt, booked) && credit.dueAt <= of.now
            ? credit.amount
            : 0),
        0,
      ),
    };
    return { figures, downMs, measuredMs: isConclusive(coverage) ? upMs + degradedMs + downMs : 0 };
  };
  const { figures: whole, downMs, measuredMs } = await measure(period);
  const quarters = [];
  for (const quarter of quartersOf(of)) quarters.push((await measure(quarter, periodMetrics)).figures);
  const target = contract.availability?.target;
  const allowedMs =
    target === undefined || measuredMs === 0 ? undefined : Math.floor((measuredMs * (100 - target)) / 100);
  return { whole, quarters, downtime: allowedMs === undefined ? undefined : { allowedMs, downMs } };
};
