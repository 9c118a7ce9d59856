import type { Evidence } from '@perennial/domain/obligation/rules';
import { customerLog } from '@perennial/store/audit/customer-log';
import { guarded } from '@perennial/store/core/outage';
import { openPlatformStore, type StoreOptions } from '@perennial/store/open';
import { annualReports } from './annual-review/queries/repository.ts';
import { yearReads } from './contract-year/queries/reads.ts';
import { reportStanding } from './correction/queries/standing.ts';
import { drillRuns } from './drill/queries/runs.ts';
import { deliveredWork } from './evidence/collect.ts';
import { preventionFigures } from './evidence/prevention.ts';
import { inboxMarks } from './inbox/queries/marks.ts';
import { inboxReads } from './inbox/queries/reads.ts';
import { lookupReads } from './lookup/queries/reads.ts';
import { monitorRepository } from './monitor/queries/repository.ts';
import { outageRepository } from './monitor/queries/reviews.ts';
import { problemReads } from './problem/queries/reads.ts';
import { recordTypes } from './record-types.ts';
import { writeCustomers } from './register/workbook/write.ts';
import { drawForRegulation } from './regulation/queries/draw.ts';
import { addContract } from './renewal/queries/add-contract.ts';
import { changeRequirements } from './requirement/queries/transaction.ts';
import { retentionRepository } from './retention/queries/repository.ts';
import { reviewRuns } from './security-review/queries/runs.ts';
import { upgradeAccounts } from './statement/actions/upgrade-accounts.ts';
import { ledgerRepository } from './statement/queries/ledgers.ts';
import { accounts } from './statement/queries/read.ts';
import type { Store } from './store.ts';

/** Connects at the first call. A connection string that cannot be parsed throws at once. */
export const openStore = (options: StoreOptions): Store => {
  const { platform, records, context, contents, meter, contractOf } = openPlatformStore(options, {
    recordTypes,
    prevention: (...of) => preventionFigures(store, ...of),
    deliveredWork: (scope, contract, period): Promise<Evidence[]> =>
      deliveredWork({ store, scope, contract, ...period, asOf: context.now() }),
  });
  const store: Store = {
    ...platform,
    ...records,
    ensureIndexes: () => platform.ensureIndexes().then(() => upgradeAccounts(store, context.now)),
    checkSetUp: () => platform.checkSetUp().then(() => upgradeAccounts(store, context.now)),
    yearReads: guarded(yearReads(context)),
    inboxReads: guarded(inboxReads(context)),
    inboxMarks: guarded(inboxMarks(context)),
    lookupReads: guarded(lookupReads(context)),
    accounts: guarded(accounts(() => store, context.now)),
    ledgers: guarded(ledgerRepository(context)),
    customerLog: guarded(customerLog(context)),
    annualReports: guarded(annualReports(context, () => store)),
    problemReads: guarded(problemReads(context)),
    ...guarded({ drawForRegulation: drawForRegulation(context, meter) }),
    ...guarded({ writeCustomers: writeCustomers(context, records) }),
    ...guarded({ changeRequirements: changeRequirements(context, records) }),
    addContract: addContract(context),
    reportStanding: (...of) => reportStanding(store, ...of),
    drillRuns: guarded(drillRuns(context, records.drills, meter)),
    reviewRuns: guarded(reviewRuns(context, records.securityReviews, meter)),
    monitors: guarded(monitorRepository(context, contractOf)),
    retention: guarded(retentionRepository(context, contents)),
    outages: guarded(outageRepository(context)),
  };
  return store;
};
