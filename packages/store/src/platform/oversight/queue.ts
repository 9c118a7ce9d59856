import type { Oversight } from '@perennial/domain/platform/oversight/rules';
import { sample } from '@perennial/domain/platform/oversight/sample';
import type { Scope } from '@perennial/domain/scope/rules';
import type { ReportKey } from '../../contracts/quarterly-report/port.ts';
import type { QuarterlyReportRepository } from '../../contracts/quarterly-report/repository.ts';
import type { OversightRepository } from './repository.ts';

type Stores = {
  quarterlyReports: Pick<QuarterlyReportRepository, 'read'>;
  oversight: Pick<OversightRepository, 'reviews'>;
};

/** The tickets drawn for a report, with the signatures as they are now: they go on after it was sealed. */
export const oversightQueue = async (
  { quarterlyReports, oversight }: Stores,
  scope: Scope,
  key: ReportKey,
): Promise<(Oversight & { customer: string }) | undefined> => {
  const stored = await quarterlyReports.read(scope, key);
  if (!stored) return undefined;
  const { contract, period, until, tickets } = stored.facts;
  const reviews = await oversight.reviews(scope, key);
  return {
    customer: contract.customer,
    ...sample({ contract: contract.id, period, until }, tickets, reviews),
  };
};
