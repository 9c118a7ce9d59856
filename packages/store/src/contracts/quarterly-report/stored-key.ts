import { periodNames } from '@perennial/domain/contracts/attainment/period';
import type { Collections } from '../../core/collections.ts';
import type { ReportKey } from './port.ts';
import { reportKey } from './row.ts';

/**
 * The same days have one report, under the calendar's name unless an earlier release sealed it under its dates.
 * A sealed name is signed, so no migration can change it.
 */
export const storedKey = async (
  rows: Collections,
  owner: { tenant: string },
  { contract, period }: ReportKey,
): Promise<ReportKey> => {
  const names = periodNames(period);
  const idOf = (name: string): string => reportKey(owner, { contract, period: name });
  const sealed = await rows.quarterlyReports.distinct('_id', { _id: { $in: names.map(idOf) } });
  const stored = [period, ...names].find((name) => sealed.includes(idOf(name)));
  return { contract, period: stored ?? names[0] ?? period };
};
