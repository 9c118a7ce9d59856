/** Calculates annual reports and what-ifs. The signed reviews themselves are records of the record kit. */

import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { recordsCoverage } from '@perennial/domain/contracts/opening/records-begin';
import type { StoreContext } from '@perennial/store/core/context';
import type { Store } from '../../../store.ts';
import { checkScenario } from '../rules/scenario.ts';
import { composeReport } from './compose.ts';
import type { AnnualReports } from './port.ts';
import { yearTargets } from './targets.ts';
import { replayYear } from './what-if.ts';
import { reviewedYear } from './year.ts';

export const annualReports = (context: StoreContext, storeOf: () => Store): AnnualReports => {
  let last: Promise<unknown> = Promise.resolve();
  /** Each reads a year of tickets, so a process runs one at a time to bound its memory. */
  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    const result = last.then(work);
    last = Promise.allSettled([result]);
    return result;
  };
  return {
    async compose(
      scope,
      id,
      input = { benefits: [], plan: [], options: [], offerCurrent: false },
      asOf = context.now(),
    ) {
      const of = await reviewedYear(storeOf(), scope, id, asOf);
      if (!of) return undefined;
      for (const [i, option] of input.options.entries()) checkScenario(of.contract, option, `/options/${i}`);
      return inTurn(() => composeReport(context, storeOf(), of, input));
    },
    async targets(scope, id, asOf) {
      const of = await reviewedYear(storeOf(), scope, id, asOf);
      return of && inTurn(() => yearTargets(context, of));
    },
    async whatIf(scope, id, scenario) {
      const of = await reviewedYear(storeOf(), scope, id, context.now());
      if (!of) return undefined;
      checkScenario(of.contract, scenario, '');
      const {
        actual,
        results: [whatIf],
      } = await inTurn(() => replayYear(context, storeOf(), of, scenario));
      const recordsFrom = await storeOf().openings.recordsFrom(of.scope, of.contract);
      const coverage = recordsCoverage(of.contract, recordsFrom, { from: of.period.from, to: of.until });
      return whatIf && { currency: currencyOf(of.contract), actual, whatIf, coverage };
    },
  };
};
