import type { Standing } from '@perennial/domain/customers/correction/rules';
import type { StandardRecord } from '@perennial/domain/platform/record/define';
import type { Scope } from '@perennial/domain/scope/rules';
import type { PlatformStore } from '@perennial/store/open';
import type { CustomerLog } from '@perennial/store/platform/audit/customer-log';
import type { RecordRepository, RepositoriesOf } from '@perennial/store/platform/record/repository';
import type { LedgerRepository } from './billing/statement/queries/ledgers.ts';
import type { Accounts } from './billing/statement/queries/port.ts';
import type { AnnualReports } from './customers/annual-review/queries/port.ts';
import type { YearReads } from './customers/contract-year/queries/reads.ts';
import type { InboxMarks } from './customers/inbox/queries/marks.ts';
import type { InboxReads } from './customers/inbox/queries/reads.ts';
import type { WriteCustomers } from './customers/register/workbook/changes.ts';
import type { AddContract } from './customers/renewal/queries/add-contract.ts';
import type { LookupReads } from './platform/lookup/queries/reads.ts';
import type { RetentionRepository } from './platform/retention/queries/repository.ts';
import type { DrillRuns } from './prevention/drill/queries/runs.ts';
import type { MonitorRepository } from './prevention/monitor/queries/repository.ts';
import type { OutageRepository } from './prevention/monitor/queries/reviews.ts';
import type { ProblemReads } from './prevention/problem/queries/reads.ts';
import type { ReviewRuns } from './prevention/security-review/queries/runs.ts';
import type { DrawForRegulation } from './quality/regulation/queries/port.ts';
import type { ChangeRequirements } from './quality/requirement/queries/transaction.ts';
import type { RecordTypes } from './record-types.ts';

export type RecordRepositories = RepositoriesOf<RecordTypes>;

/** The whole store: that of the platform, a repository for each record type, and the modules' own queries. */
export interface Store extends PlatformStore, RecordRepositories {
  yearReads: YearReads;
  inboxReads: InboxReads;
  inboxMarks: InboxMarks;
  lookupReads: LookupReads;
  accounts: Accounts;
  customerLog: CustomerLog;
  ledgers: LedgerRepository;
  annualReports: AnnualReports;
  problemReads: ProblemReads;
  drawForRegulation: DrawForRegulation;
  writeCustomers: WriteCustomers;
  addContract: AddContract;
  /** Compares a finalised quarterly report or annual review with today's calculation. */
  reportStanding(scope: Scope, contract: string, report: string): Promise<Standing | undefined>;
  changeRequirements: ChangeRequirements;
  drillRuns: DrillRuns;
  reviewRuns: ReviewRuns;
  monitors: MonitorRepository;
  retention: RetentionRepository;
  outages: OutageRepository;
}

/** The repository of one of `standardTypes`, for code that serves them all. */
export const standardRepository = (
  store: RecordRepositories,
  collection: keyof RecordTypes,
): RecordRepository<StandardRecord> => store[collection] as unknown as RecordRepository<StandardRecord>;
