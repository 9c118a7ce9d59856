/** The figures of the periods before a report's. They are not part of the report, nor of its hash. */

import { isPeriod, periodBefore, periodRange } from '@perennial/domain/contracts/attainment/period';
import type { ReportInput } from '@perennial/domain/contracts/attainment/schema';
import type { Contract } from '@perennial/domain/contracts/contract/schema';
import { canFollow } from '@perennial/domain/contracts/contract/sites';
import { conclusiveValue, isConclusive } from '@perennial/domain/contracts/coverage/rules';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { EarlierPeriod } from '@perennial/report-layout/quarterly-report/earlier';
import type { Store } from '../../../store.ts';

const covers = ({ from, to, timeZone }: Contract, period: string): boolean => {
  const range = periodRange(period, timeZone);
  return from <= dateAt(timeZone, range.to - 1) && to >= dateAt(timeZone, range.from);
};

/**
 * Up to `count` periods, the latest first. Before the contract began, they come from the customer's earlier contract.
 * @throws DomainError `notFound`
 */
export const loadEarlier = async (
  { contracts, quarterlyReports }: Pick<Store, 'contracts' | 'quarterlyReports'>,
  scope: Scope,
  key: ReportInput,
  count: number,
): Promise<EarlierPeriod[]> => {
  const own = await contracts.get(scope, key.contract);
  if (!own) throw notFound(msg('contract.notFound', { contract: key.contract }));
  const all = await contracts.list(scope);
  const renewed = all.filter((one) => canFollow(one, own, all));
  const candidates = [own, ...renewed.toSorted((a, b) => b.to.localeCompare(a.to))];
  const found: EarlierPeriod[] = [];
  for (
    let period = periodBefore(key.period);
    found.length < count && isPeriod(period);
    period = periodBefore(period)
  ) {
    const contract = candidates.find((one) => covers(one, period))?.id;
    const stored = contract && (await quarterlyReports.read(scope, { contract, period }));
    if (!stored) break;
    const figures = stored.report.figures.map(({ metric, value, currency, coverage }) => ({
      metric,
      value: conclusiveValue({ value, coverage }),
      currency,
    }));
    const coverage = stored.report.unmeasured?.coverage;
    const attainment = coverage && !isConclusive(coverage) ? [] : stored.report.attainment;
    found.push({ contract, period, figures, attainment });
  }
  return found;
};
