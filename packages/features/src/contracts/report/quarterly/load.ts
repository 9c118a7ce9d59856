import type { ReportInput } from '@perennial/domain/contracts/attainment/schema';
import type { Standing } from '@perennial/domain/customers/correction/rules';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoredQuarterlyReport } from '@perennial/store/contracts/quarterly-report/port';
import type { Store } from '../../../store.ts';

/** @throws DomainError `notFound` for a contract that is not there, or not this reader's. */
export const loadQuarterly = async (
  { quarterlyReports }: Pick<Store, 'quarterlyReports'>,
  scope: Scope,
  key: ReportInput,
): Promise<StoredQuarterlyReport> => {
  const stored = await quarterlyReports.read(scope, key);
  if (!stored) throw notFound(msg('contract.notFound', { contract: key.contract }));
  return stored;
};

/** A correction is stored under the name by which it was asked for, and any other report under its own. */
export const quarterlyStanding = async (
  store: Pick<Store, 'reportStanding'>,
  scope: Scope,
  { report, sealedAt }: StoredQuarterlyReport,
  period: string,
): Promise<Standing | undefined> =>
  sealedAt === undefined
    ? undefined
    : store.reportStanding(scope, report.contract.id, report.corrects ? period : report.period.name);
