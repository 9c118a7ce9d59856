import type { Standing } from '@perennial/domain/correction/rules';
import type { StandardRecord } from '@perennial/domain/record/define';
import type { Scope } from '@perennial/domain/scope/rules';
import type { CustomerLog } from '@perennial/store/audit/customer-log';
import type { PlatformStore } from '@perennial/store/open';
import type { RecordRepository, RepositoriesOf } from '@perennial/store/record/repository';
import type { AnnualReports } from './annual-review/queries/port.ts';
import type { YearReads } from './contract-year/queries/reads.ts';
import type { DrillRuns } from './drill/queries/runs.ts';
import type { InboxMarks } from './inbox/queries/marks.ts';
import type { InboxReads } from './inbox/queries/reads.ts';
import type { LookupReads } from './lookup/queries/reads.ts';
import type { MonitorRepository } from './monitor/queries/repository.ts';
import type { OutageRepository } from './monitor/queries/reviews.ts';
import type { ProblemReads } from './problem/queries/reads.ts';
import type { RecordTypes } from './record-types.ts';
import type { WriteCustomers } from './register/workbook/changes.ts';
import type { DrawForRegulation } from './regulation/queries/port.ts';
import type { AddContract } from './renewal/queries/add-contract.ts';
import type { ChangeRequirements } from './requirement/queries/transaction.ts';
import type { RetentionRepository } from './retention/queries/repository.ts';
import type { ReviewRuns } from './security-review/queries/runs.ts';
import type { LedgerRepository } from './statement/queries/ledgers.ts';
import type { Accounts } from './statement/queries/port.ts';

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
